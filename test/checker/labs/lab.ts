import { Row } from '../../../src/engine/checker/row';
import type { Space } from '../../../src/engine/checker/search';

/** What a specification needs besides its variables: a set of messages or facts. It is a bit for each member. */
export class Bits<T> {
  readonly #row: Row;
  readonly #first: number;
  readonly #numbers = new Map<number, number>();
  /** By their number. */
  readonly #members: T[] = [];

  constructor(row: Row, first: number) {
    [this.#row, this.#first] = [row, first];
  }

  /** `key` tells members apart. */
  add(key: number, member: T): void {
    let number = this.#numbers.get(key);
    if (number === undefined) {
      number = this.#members.push(member) - 1;
      this.#numbers.set(key, number);
    }
    const column = this.#first + (number >>> 5);
    this.#row.set(column, this.#row.get(column) | (1 << number));
  }

  has(key: number): boolean {
    const number = this.#numbers.get(key);
    return number !== undefined && (this.#row.get(this.#first + (number >>> 5)) & (1 << number)) !== 0;
  }

  delete(key: number): void {
    const number = this.#numbers.get(key);
    if (number === undefined) return;
    const column = this.#first + (number >>> 5);
    this.#row.set(column, this.#row.get(column) & ~(1 << number));
  }

  clear(): void {
    for (let column = this.#first; column < this.#row.width; column++) this.#row.set(column, 0);
  }

  all(): readonly T[] {
    const found: T[] = [];
    for (let column = this.#first; column < this.#row.width; column++)
      for (let bits = this.#row.get(column); bits !== 0; bits &= bits - 1)
        found.push(this.#members[(column - this.#first) * 32 + 31 - Math.clz32(bits & -bits)] as T);
    return found;
  }
}

export type Action = () => void;

/** A space from a specification: the actions that are enabled in the row, and the name of a broken invariant. */
export function labOf(row: Row, enabled: (add: (action: Action) => void) => void, found: () => string | null): Space {
  let actions: Action[] = [];
  const add = (action: Action): void => void actions.push(action);
  row.keep();
  return {
    row,
    found,
    list() {
      actions = [];
      enabled(add);
      return actions.length;
    },
    take(move) {
      actions[move]?.();
      return true;
    },
  };
}

export const newRow = (): Row => new Row(256);
export const count = (bits: number): number => (bits === 0 ? 0 : 1 + count(bits & (bits - 1)));
