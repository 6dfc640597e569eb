import type { CSSProperties } from 'react';

/** What the page of two runs keeps around each run, in its units. */
export const pairHeights = { rule: 32, border: 4, title: 30, bar: 52 } as const;

export const pairStyle: CSSProperties = Object.fromEntries(
  Object.entries(pairHeights).map(([name, height]) => [`--pair-${name}`, height]),
);
