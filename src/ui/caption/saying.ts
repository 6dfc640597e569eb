import { designs } from '../layout/designs';
import type { Measures } from '../layout/measures';
import { textWidth } from '../layout/text-width';

/** How much smaller a text is than its design. `double` has two lines. `tiny` is for long answers on a phone. */
export type Fit = 'full' | 'small' | 'smaller' | 'double' | 'tiny';
const shrunk = { full: 1, small: 0.87, smaller: 0.75 } as const;

export interface Saying {
  readonly claim: string;
  readonly reason: string;
  readonly claimFit: Fit;
  readonly reasonFit: Fit;
}

/** Makes a claim and its reason fit the width of the page. */
export function sayingOf(claim: string, reason: string, { kind, width, margin }: Measures): Saying {
  const { claim: claimSize, reason: reasonSize } = designs[kind].fonts;
  const room = width - 2 * margin;
  if (kind === 'phone') return phoneSaying(claim, reason, room);
  return {
    claim,
    reason,
    claimFit: fitOf(textWidth(claim, claimSize, true), room),
    reasonFit: fitOf(textWidth(reason, reasonSize), room),
  };
}

/** On a phone, the second sentence of a long claim joins the reason. */
function phoneSaying(claim: string, reason: string, room: number): Saying {
  const { claim: claimSize, reason: reasonSize } = designs.phone.fonts;
  const [, first, rest] = /^(.+?(?:[.?!](?=\s)|[。？！]))\s*(.+)$/s.exec(claim) ?? [];
  const isSplit = first !== undefined && rest !== undefined && textWidth(claim, claimSize, true) > room;
  const [shown, more] = isSplit ? [first, `${rest} ${reason}`.trim()] : [claim, reason];
  const width = textWidth(shown, claimSize, true);
  const isLong = width * shrunk.smaller > 1.9 * room;
  // The notes below need the second line.
  const reasonWidth = textWidth(more, reasonSize);
  return {
    claim: shown,
    reason: more,
    claimFit: isLong ? 'tiny' : fitOf(width, room),
    reasonFit: reasonWidth > 1.9 * room ? 'smaller' : reasonWidth > room ? 'small' : 'full',
  };
}

function fitOf(width: number, room: number): Exclude<Fit, 'tiny'> {
  for (const fit of ['full', 'small', 'smaller'] as const) if (width * shrunk[fit] <= room) return fit;
  return 'double';
}
