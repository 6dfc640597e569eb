import type { Era } from '../../../engine/contract/story';
import { eraColour, eraInk } from '../../stage/era-colour';

/** Set them as attributes, so that an exported file has them without a style sheet. */
export const colours = {
  ink: 'var(--ink)',
  dim: 'var(--ink-2)',
  /** Too light for text. */
  faint: 'var(--ink-3)',
  grey: 'var(--hair)',
  paper: 'var(--paper)',
  bad: 'var(--bad)',
} as const;

export interface Look {
  readonly fill: string;
  readonly stroke?: string;
  readonly text?: string;
  readonly isDashed?: boolean;
}

export const looks = {
  /** Without its outline, it would vanish in a figure on white. */
  paper: { fill: colours.paper, stroke: colours.faint },
  grey: { fill: colours.grey },
  ink: { fill: colours.ink, text: colours.paper },
  outline: { fill: colours.paper, stroke: colours.ink },
  absent: { fill: 'none', stroke: colours.faint, text: colours.dim, isDashed: true },
} as const satisfies Record<string, Look>;

/** The looks in the colour of an epoch. `vacant` is the amber of an election. */
export const eraLooks = (era: Era): Readonly<Record<'solid' | 'mid' | 'soft' | 'outline' | 'dashed', Look>> => ({
  solid: { fill: eraColour(era), text: era === 'vacant' ? 'var(--on-vote)' : 'var(--on)' },
  mid: { fill: eraColour(era, '-mid'), stroke: eraColour(era, '-line') },
  soft: { fill: eraColour(era, '-soft') },
  outline: { fill: colours.paper, stroke: eraInk(era) },
  dashed: { fill: colours.paper, stroke: eraInk(era), isDashed: true },
});
