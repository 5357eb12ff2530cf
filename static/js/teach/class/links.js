/** The header and the search link to the rest of the site. In a class, those links open a new tab, so that the class stays. */

/** @param {HTMLElement} own the class's own part of the page, whose links say where they lead */
export function keepLinksInClass(own) {
  addEventListener(
    'click',
    ({target}) => {
      const link = target instanceof Element && target.closest('a[href]');
      if (link instanceof HTMLAnchorElement && !own.contains(link) && link.pathname !== location.pathname)
        link.target = '_blank';
    },
    {capture: true},
  );
}
