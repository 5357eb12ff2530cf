/** In old syntax, for any browser: sets the theme and *Details* before the first paint, and says if the modules cannot run
 * or could not be fetched. */
(function () {
  var root = document.documentElement;
  var stored = '';
  var asked = (/[?&]theme=(\w+)/.exec(location.search) || [])[1];
  var hasDetails = /[?&]open=(?!stage|sheet)/.test(location.search);
  try {
    hasDetails = hasDetails || Boolean(localStorage.getItem('quorumscope.details'));
    if (localStorage.getItem('quorumscope.went-on')) root.dataset.liveUsed = ''; // see site.css
    stored = localStorage.getItem('quorumscope.theme') || '';
    if (sessionStorage.getItem('quorumscope.branch.' + location.pathname.split('/').pop())) root.dataset.ownCopy = '';
    var handover = /\/rooms\//.test(location.pathname) && JSON.parse(sessionStorage.getItem('quorumscope.handover') || 'null');
    if (handover && handover.experiment) root.dataset.awaitsTelling = ''; // a link's room opens at the experiment's end
  } catch (error) { /* a browser that keeps nothing still has a system */ }
  if (hasDetails) root.dataset.details = '';
  root.dataset.theme = asked || stored || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  var declared = document.querySelector('meta[name=color-scheme]'); // or Dark Reader's filter mode inverts the dark theme
  if (declared && root.dataset.theme === 'dark') declared.setAttribute('content', 'dark');

  /** Dark Reader smears the figure, so its users get our dark theme. A lock in the HTML would hide that it is there. */
  var reader = new MutationObserver(replaceDarkReader);
  function replaceDarkReader() {
    var scheme = root.dataset.darkreaderScheme;
    if (!scheme) return;
    reader.disconnect();
    document.head.appendChild(document.createElement('meta')).name = 'darkreader-lock';
    if (scheme === 'dark' && root.dataset.theme === 'light' && stored !== 'light') root.dataset.theme = 'dark';
  }
  reader.observe(root, {attributeFilter: ['data-darkreader-scheme']});
  replaceDarkReader();

  /** A page that loses the connection while it loads cannot fetch the missing modules again: browsers remember a failed
   * import. It says so, and is loaded anew as soon as the server answers. It gives up if that has not helped twice. */
  var RETRY_MS = 1500, RECENT_MS = 20000, RELOADS = 'quorumscope.reloads';
  var isCutOff = false;
  function onCutOff() {
    var reloads = /** @type {number[]} */ ([]);
    try {
      reloads = JSON.parse(sessionStorage.getItem(RELOADS) || '[]').filter(function (/** @type {number} */ at) { return Date.now() - at < RECENT_MS; });
    } catch (error) { return; }
    if (isCutOff || reloads.length > 1) return;
    isCutOff = true;
    var words = document.createElement('p');
    words.className = 'older-browser';
    words.setAttribute('role', 'alert');
    words.textContent = root.dataset.cutOff || '';
    (function retry() {
      if (document.body) document.body.insertBefore(words, document.body.firstChild);
      setTimeout(function () {
        fetch(location.href, {method: 'HEAD', cache: 'no-store'}).then(function (answer) {
          if (answer.status > 501) return retry(); // a proxy answers for a server that is down
          sessionStorage.setItem(RELOADS, JSON.stringify(reloads.concat(Date.now())));
          location.reload();
        }, retry);
      }, RETRY_MS);
    })();
  }
  addEventListener('quorumscope-cut-off', onCutOff);
  addEventListener('error', function (event) {
    var isOwnFile = event.target instanceof Element && event.target.matches('script[type=module], link[rel=stylesheet]');
    if (isOwnFile && document.readyState !== 'complete') onCutOff();
  }, true);

  /** lit-html remembers where a value ends by the node that follows it. A browser that translates the page replaces text
   * nodes, so that must be a comment. It reads this hook when it is loaded; core/i18n.js has the other half. */
  Object.assign(window, {litHtmlPolyfillSupport: function (/** @type {any} */ Template) {
    var create = Template.createElement;
    Template.createElement = function (/** @type {unknown} */ markup) {
      var template = create(markup), markers = document.createTreeWalker(template.content, NodeFilter.SHOW_COMMENT);
      while (markers.nextNode()) {
        var next = markers.currentNode.nextSibling;
        if (markers.currentNode.nodeValue && next instanceof Text) next.before(new Comment());
      }
      return template;
    };
  }});

  /** Each of these came last to one of the browsers: to Chrome, to Firefox, to Safari. */
  function isNew() {
    try {
      return CSS.supports('color', 'color-mix(in srgb, red, blue)') && CSS.supports('selector(:has(a))') && Boolean(new RegExp('(?<=a)b'));
    } catch (error) {
      return false;
    }
  }
  if (isNew()) return;
  document.addEventListener('DOMContentLoaded', function () {
    var words = document.createElement('p');
    words.className = 'older-browser';
    words.setAttribute('role', 'alert');
    words.textContent = root.dataset.older || '';
    document.body.insertBefore(words, document.body.firstChild);
  });
})();
