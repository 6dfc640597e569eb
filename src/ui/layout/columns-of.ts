import type { LayoutKind } from './designs';
import type { Heights } from './heights-of';
import { type Parts, partNames } from './parts';

/** Parts that stand below each other. Its edges include the margins. */
export interface Column {
  readonly left: number;
  readonly width: number;
  readonly order: readonly (keyof Heights)[];
}

const stage = ['messages', 'cards', 'client', 'verbs', 'mainView'] as const;
const talk = ['caption', 'claim', 'reason', 'quorum'] as const;
const acts = ['crashPoints', 'shortcuts'] as const;
const texts = [...talk, ...acts] as const;
const view = ['padding', 'notice', 'view'] as const;

/** The right column of a phone on its side: its share of the width, and the least that its controls need. */
const [textShare, leastTextWidth] = [0.47, 320];

/** The column with the stage, and the one with the texts. They are the same, except on a phone on its side. */
export function columnsOf(kind: LayoutKind, parts: Parts, width: number): readonly [stage: Column, texts: Column] {
  if (kind !== 'sideways') {
    const only: Column = { left: 0, width, order: orderOf(kind, parts) };
    return [only, only];
  }
  const edge = Math.round(width - Math.max(leastTextWidth, textShare * width));
  return [
    { left: 0, width: edge, order: [...stage, ...view] },
    { left: edge, width: width - edge, order: [...texts, 'controls'] },
  ];
}

/** A phone has its controls under the thumb. In a narrow embed, the texts follow the cards. */
function orderOf(kind: LayoutKind, { controls }: Parts): Column['order'] {
  // The time line reaches up behind a menu, so nothing can stand between them.
  if (controls === 'menu') return [...partNames.filter((name) => name !== 'notice'), 'notice', 'padding'];
  if (kind === 'upright') return [...talk, ...stage, ...acts, ...view, 'controls'];
  return kind === 'phone' ? [...stage, ...texts, ...view, 'controls'] : [...partNames, 'padding'];
}
