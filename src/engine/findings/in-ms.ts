/** Small times need their decimals. */
export const inMs = (microseconds: number): number => Number((microseconds / 1000).toFixed(microseconds < 100 ? 3 : 1));
