import type { Coloured, Era } from '../../engine/contract/story';
import { colourOfEra } from '../../engine/story/colour-of-era';

export const eraName = (era: Era): string => String(colourOfEra(era));

/** Amber if nobody leads, ink if there are no epochs. */
export function eraColour(era: Era, shade: '' | '-soft' | '-mid' | '-line' = ''): string {
  const name = eraName(era);
  if (name === 'none') return shade === '' ? 'var(--ink)' : shade === '-line' ? 'var(--ink-3)' : 'var(--hair)';
  return name === 'vacant' ? `var(--vote${shade})` : `var(--e${name}${shade})`;
}

/** For lines and words. Amber would be too light. */
export const eraInk = (era: Era): string => (era === 'vacant' ? 'var(--vote-ink)' : eraColour(era));

/** The era in whose usual colour a part is painted. Only for colours, never to compare or print. */
export const paintOf = (part: Coloured | undefined): Era => part?.colour ?? part?.era ?? 'none';

/** The same for the newest epoch or term among these parts. Zero if none has one. */
export function newestPaint(parts: readonly Coloured[]): number {
  const newest = Math.max(0, ...parts.map(({ era }) => (typeof era === 'number' ? era : 0)));
  return parts.find(({ era }) => era === newest)?.colour ?? newest;
}
