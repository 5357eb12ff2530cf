/** How many items pass a test that only the first ones pass (binary search).
 * @template T @param {ArrayLike<T>} sorted @param {(item: T) => boolean} test */
export function countWhile(sorted, test) {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(sorted[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}
