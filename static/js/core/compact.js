/** @type {MediaQueryList|undefined} */ let query;
/** @type {MediaQueryList|undefined} */ let narrow;

/** Matches a phone, upright or sideways, and a magnified window. css/frame.css has the same query. */
export const compactWindow = () =>
  (query ??= matchMedia('(max-width: 699px), (max-width: 1199px) and (max-height: 520px)'));

/** Matches where the header's links fold into a list. css/header.css has the same query. */
export const narrowWindow = () =>
  (narrow ??= matchMedia('(max-width: 999px), (max-width: 1199px) and (max-height: 520px)'));
