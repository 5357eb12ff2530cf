/** The front page and the room that it turns into share a document, so a browser goes between them without loading either. */

/** Loads the page that Back or Forward leads to. */
export function followHistory() {
  const {pathname} = location;
  addEventListener('popstate', () => location.pathname === pathname || location.reload());
}
