import type { Heard } from '../../engine/contract/receipt';

/** Strokes in a box of 16 by 16. */
export const heardSigns: Readonly<Record<Heard, string>> = {
  waiting: 'M8 1.2a6.8 6.8 0 1 0 .01 0zM8 4.5V8l2.5 2',
  ok: 'M1.5 8.5l4.5 4.5 8.5-9.5',
  begun: 'M1.5 8h12.5M9 3l5 5-5 5',
  refused: 'M3 3l10 10M13 3L3 13',
  noAnswer: 'M4.5 5a3.5 3.5 0 1 1 5.2 3Q8 9 8 10.7M8 14.4v.1',
};
