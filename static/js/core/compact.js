/** @type {MediaQueryList|undefined} */ let query;

/** Matches a phone, upright or sideways, and a magnified window. css/frame.css has the same query. */
export const compactWindow = () =>
  (query ??= matchMedia('(max-width: 699px), (max-width: 1199px) and (max-height: 520px)'));
