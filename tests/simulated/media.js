/** Media queries, for a tab's device. Nothing is laid out, so a container is as large as the window. */

/** @typedef {{size: number[], motion: string, color_scheme: string, has_touch: boolean, media: string}} Device */

const PX_PER_EM = 16;
const COMPARE = {'<': (a, b) => a < b, '<=': (a, b) => a <= b, '>': (a, b) => a > b, '>=': (a, b) => a >= b};
const SIGNS = {'min-': '>=', 'max-': '<='};
const LENGTH = /^(min-|max-)?(width|height)\s*(:|[<>]=?)\s*([\d.]+)(px|r?em)$/;

/** @param {string} feature such as `min-width: 700px` @param {Device} device */
function hasFeature(feature, {size: [width, height], motion, color_scheme, has_touch}) {
  const [, bound, axis, sign, number, unit] = LENGTH.exec(feature) ?? [];
  if (axis) return COMPARE[SIGNS[bound] ?? sign]({width, height}[axis], number * (unit === 'px' ? 1 : PX_PER_EM));
  const [name, value] = feature.split(/\s*:\s*/);
  const values = {
    'prefers-reduced-motion': motion,
    'prefers-color-scheme': color_scheme,
    hover: has_touch ? 'none' : 'hover',
    pointer: has_touch ? 'coarse' : 'fine',
    orientation: width > height ? 'landscape' : 'portrait',
    scripting: 'enabled',
  };
  return name in values && values[name] === value;
}

const OPERATORS = {and: '&&', or: '||', ',': '||', not: '!'};

/** @param {string} query @param {Device} device */
export function holds(query, device) {
  const token = /\(([^()]*)\)|[a-z]+|,/g;
  const translated = query.replace(token, (word, feature) =>
    feature ? ` ${hasFeature(feature.trim(), device)} ` : (OPERATORS[word] ?? ` ${word === device.media} `),
  );
  return new Function(`return ${translated || true}`)();
}

/** A page's `matchMedia`. Its lists hear of a change when `update` is called. @param {Device} device */
export function mediaOf(device) {
  const lists = new Map();
  const listFor = media => Object.assign(new EventTarget(), {media, matches: holds(media, device)});
  return {
    matchMedia: query => lists.getOrInsertComputed(query, listFor),
    update() {
      for (const list of lists.values().filter(it => it.matches !== holds(it.media, device))) {
        list.matches = !list.matches;
        list.dispatchEvent(Object.assign(new Event('change'), {matches: list.matches}));
      }
    },
  };
}
