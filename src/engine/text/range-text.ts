/** Two durations in microseconds, as `5–9 ms`. */
export const rangeText = ([shortest, longest]: readonly [number, number]): string =>
  `${shortest === longest ? '' : `${shortest / 1000}–`}${longest / 1000} ms`;
