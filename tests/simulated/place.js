/** A page's address and history, and the links and forms that change them. */

import {resolveObjectURL} from 'node:buffer';

const withoutHash = href => href.split('#')[0];

/** @param {string} start @param {import('./tab.js').Tab} tab */
export function placeOf(start, tab) {
  const url = new URL(start);
  /** This page's own entries. tabs.py has the pages before. */
  const entries = [{href: url.href, state: tab.entry?.href === url.href ? tab.entry.state : null}]; // a reload keeps it
  let at = 0;
  const keep = (state, address, step) => {
    url.href = new URL(address ?? url, url).href;
    entries.splice((at += step), step ? Infinity : 1, (tab.entry = {href: url.href, state}));
  };
  const announce = (oldURL, newURL = url.href) =>
    setTimeout(() => {
      dispatchEvent(Object.assign(new Event('popstate'), {state: history.state}));
      if (oldURL !== newURL) dispatchEvent(Object.assign(new Event('hashchange'), {oldURL, newURL}));
    });
  const visit = (address, step = 1) => {
    const [before, {href}] = [url.href, new URL(address, url)];
    if (!href.includes('#') || withoutHash(href) !== withoutHash(before))
      return tab.tell(step ? 'go' : 'replace', href);
    keep(null, href, step);
    announce(before);
  };
  const methods = {
    assign: visit,
    replace: address => visit(address, 0),
    reload: () => tab.tell('replace', url.href),
    toString: () => url.href,
    [Symbol.toPrimitive]: undefined,
  };
  const location = new Proxy(url, {
    get: (_, name) => (name in methods ? methods[name] : url[name]),
    set(_, name, value) {
      visit(name === 'href' ? value : Object.assign(new URL(url), {[name]: value}));
      return true;
    },
  });
  const history = {
    get state() {
      return entries[at].state;
    },
    replaceState: (state, _, address) => keep(state, address, 0),
    pushState: (state, _, address) => keep(state, address, 1),
    back() {
      if (!at) return tab.tell('back');
      const before = url.href;
      url.href = entries[--at].href;
      announce(before);
    },
  };
  return {location, history, open: address => tab.tell('popup', new URL(address, url).href)};
}

/** Does what a click on that link does. @param {HTMLAnchorElement} link @param {import('./tab.js').Tab} tab */
export async function follow(link, tab) {
  const {href} = new URL(link.getAttribute('href'), location.href);
  if (!link.hasAttribute('download'))
    return link.getAttribute('target') === '_blank' ? open(href) : location.assign(href);
  const file = resolveObjectURL(href) ?? (await fetch(href));
  const sent = /filename="?([^";]+)/.exec(file.headers?.get('content-disposition'))?.[1];
  tab.tell('download', sent ?? link.getAttribute('download'), (await file.bytes()).toBase64());
}

/** Does what sending that form does, if no script has prevented it. @param {SubmitEvent} event @param {import('./tab.js').Tab} tab */
export function send(event, tab) {
  const {target: form, submitter} = event;
  const method = (submitter?.getAttribute('formmethod') ?? form.getAttribute('method') ?? 'get').toLowerCase();
  if (event.defaultPrevented || method === 'dialog') return;
  event.preventDefault();
  const fields = new URLSearchParams(new FormData(form, submitter === form ? undefined : submitter));
  const to = new URL(form.getAttribute('action') ?? '', location.href);
  if (method === 'get') to.search = fields;
  tab.tell('go', to.href, method === 'get' ? '' : String(fields));
}
