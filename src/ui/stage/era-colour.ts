import { colourOfEra } from '../../engine/kernel/era';
import type { Era } from '../../engine/kernel/story';

/** Epoch 0 has no colour, because nobody leads it. */
export const eraName = (era: Era): string =>
  typeof era === 'number' ? (era < 1 ? 'none' : String(colourOfEra(era))) : (outcomeColours[era] ?? era);

const outcomeColours: Partial<Record<Era, string>> = { commit: '2', abort: '3' };

/** Amber if nobody leads, ink if there are no epochs. */
export function eraColour(era: Era, shade: '' | '-soft' | '-mid' = ''): string {
  const name = eraName(era);
  if (name === 'none') return shade === '' ? 'var(--ink)' : 'var(--hair)';
  return name === 'vacant' ? `var(--vote${shade})` : `var(--e${name}${shade})`;
}

/** For lines and words. Amber would be too light. */
export const eraInk = (era: Era): string => (era === 'vacant' ? 'var(--vote-ink)' : eraColour(era));
