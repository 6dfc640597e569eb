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

/** Font sizes of claim and reason. */
export const sayingSizes = { projector: [51, 29], laptop: [52, 26], phone: [30, 20], compact: [36, 20] } as const;

/** They are smaller above the band. Also in story-talk.css. */
const aboveBand = { ...sayingSizes, projector: [44, 28], laptop: [46, 24] } as const;

/** Makes a claim and its reason fit the width of the page. */
export function sayingOf(claim: string, reason: string, { kind, width, margin, band }: Measures): Saying {
  const [claimSize, reasonSize] = (band ? aboveBand : sayingSizes)[kind];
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
  const [claimSize, reasonSize] = sayingSizes.phone;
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
