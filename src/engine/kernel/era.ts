import { type Era, eraColours } from './story';

// An era is a plain number, so that views can sort and compare it. If it does not have its usual colour, its fraction says how many
// colours it has moved on. Eighths are exact in binary.
const parts = 8;

/** The colour of an epoch or term, from 1 to `eraColours`. Usually each has the next one, and after the last one the first. */
export const colourOfEra = (era: number): number => ((Math.floor(era) - 1 + (era % 1) * parts) % eraColours) + 1;

/** The era of a term, in the first colour from its usual one on that none of these eras has. */
export function eraUnlike(term: number, others: readonly number[]): number {
  const taken = others.map(colourOfEra);
  const choices = Array.from({ length: eraColours }, (_, moved) => term + moved / parts);
  return choices.find((era) => !taken.includes(colourOfEra(era))) ?? term;
}

/** The epoch or term itself, whichever colour it has. */
export const plainEra = (era: Era): Era => (typeof era === 'number' ? Math.floor(era) : era);
