/** The position of the first element with `isAfter`, or the length. It must be true for all later elements too. */
export function firstIndex<T>(list: readonly T[], isAfter: (element: T) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isAfter(list[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}
