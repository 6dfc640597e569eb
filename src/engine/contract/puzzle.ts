import type { ProtocolTypes } from '../kernel/protocol';
import { advance, between, seeded } from '../kernel/random';
import type { Trace } from '../kernel/trace';
import type { Setup } from '../kernel/world';

/** A generated situation for a question. The file of the question has its texts. */
export interface Puzzle<P extends ProtocolTypes = ProtocolTypes> {
  /** For the conditions and the texts. `case` chooses among the lines `because NAME`. */
  readonly values: Readonly<Record<string, string>>;
  /** More front matter for the run, such as its disks. */
  readonly fields?: Readonly<Record<string, unknown>>;
  readonly figure: Figure;
  /** The run that plays after the answer, instead of that of the question. */
  readonly proof?: Trace<P>;
}

/** What a question shows in the place of the stage. */
export type Figure = { readonly type: 'logs' } | { readonly type: 'history'; readonly text: string };

/**
 * Null if it finds none in this cluster. An assignment has only the seed, so never change what a released maker draws: add one with
 * another name.
 */
export type PuzzleMaker<P extends ProtocolTypes = ProtocolTypes> = (dice: Dice, setup: Setup<P>) => Puzzle<P> | null;

export interface Dice {
  /** A whole number, including both ends. */
  roll(low: number, high: number): number;
  shuffle<T>(items: readonly T[]): readonly T[];
}

export function diceFor(seed: number, name: string): Dice {
  let random = seeded(seed, name);
  const roll = (low: number, high: number): number => {
    random = advance(random);
    return between(random, low, high);
  };
  return {
    roll,
    shuffle(items) {
      const rest = [...items];
      return items.flatMap(() => rest.splice(roll(0, rest.length - 1), 1));
    },
  };
}
