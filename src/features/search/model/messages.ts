import { stemsOf, tokensIn } from './words';

/** An error message, and the findable that explains it. */
export interface Message {
  /** What stands between its `…`. */
  readonly pieces: readonly string[];
  readonly findable: number;
}

/** Numbers, ids and addresses differ in each log. */
const wordsOf = (text: string): string => stemsOf(tokensIn(text).filter(({ word }) => !/\d/.test(word)));

export const messageOf = (text: string, findable: number): Message => ({
  pieces: text.split('…').map(wordsOf),
  findable,
});

/** A shorter part of a message can be about anything. */
const fewestWords = 4;

/** The findables that explain a pasted line or a part of one. The longest message comes first. */
export function explaining(messages: readonly Message[], query: string): readonly number[] {
  const pasted = wordsOf(query);
  const isLong = pasted.trim().split(' ').length >= fewestWords;
  return messages
    .filter(
      ({ pieces }) =>
        pieces.every((piece) => pasted.includes(piece)) || (isLong && pieces.some((piece) => piece.includes(pasted))),
    )
    .toSorted((a, b) => b.pieces.join().length - a.pieces.join().length)
    .map(({ findable }) => findable);
}
