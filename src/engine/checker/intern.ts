import { mapEntries, mapSet, type PersistentMap } from '../kernel/persistent-map';
import { lowTerm } from './row';

type Fields = Readonly<Record<string, unknown>>;

export const isMapNode = (value: object): value is NonNullable<PersistentMap<unknown>> =>
  'left' in value && 'size' in value && 'key' in value;

/** About what a value costs in the tables, and each of its parts. */
const bytesPer = { value: 130, part: 10 } as const;

/**
 * Gives equal plain values one object and one number (hash consing). A new state shares most of its parts with the one before, and
 * those are not read again.
 */
export class Interner {
  bytes = 0;
  readonly #numbers = new Map<object, number>();
  readonly #texts = new Map<string, number>();
  /** By their hash. If that place is taken, a value goes to the next one. */
  readonly #byHash = new Map<number, object>();
  readonly #sets: ReadonlySet<string>;
  /** The hash of what `#intern` has returned last. */
  #hash = 0;

  /** Lists below the fields in `sets` are sorted. */
  constructor(sets: readonly string[] = []) {
    this.#sets = new Set(sets);
  }

  of<T>(value: T): T {
    return this.#intern(value, false) as T;
  }

  /** The number of a value that `of` has returned. The first is 1. */
  numberOf(value: object): number {
    return this.#numbers.get(value) as number;
  }

  #intern(value: unknown, isSet: boolean): unknown {
    if (typeof value !== 'object' || value === null) {
      this.#hash = this.#hashOf(value);
      return value;
    }
    if (Array.isArray(value) && isSet) return this.#list(this.#sorted(value));
    const number = this.#numbers.get(value);
    if (number !== undefined) {
      this.#hash = number;
      return value;
    }
    if (Array.isArray(value)) return this.#list(value);
    // Trees with the same entries can have different shapes.
    return isMapNode(value) ? this.#tree(rebuilt(value), isSet) : this.#record(value as Fields, isSet);
  }

  #sorted(values: readonly unknown[]): readonly unknown[] {
    const rank = (value: unknown): number =>
      typeof value === 'number' ? value : (this.#numbers.get(value as object) ?? this.#hashOf(value));
    return values.map((each) => this.#intern(each, true)).sort((a, b) => rank(a) - rank(b));
  }

  #list(values: readonly unknown[]): object {
    const list = values.slice();
    let hash = 1;
    for (let i = 0; i < list.length; i++) {
      list[i] = this.#intern(list[i], false);
      hash = (hash + lowTerm(i, this.#hash)) | 0;
    }
    return this.#known(hash, list, list.length);
  }

  #record(fields: Fields, isSet: boolean): object {
    const record: Record<string, unknown> = { ...fields };
    let [hash, parts] = [2, 0];
    for (const name in record) {
      record[name] = this.#intern(record[name], isSet || (typeof record[name] === 'object' && this.#sets.has(name)));
      // A sum does not depend on the order of the fields.
      hash = (hash + lowTerm(this.#hashOf(name), this.#hash)) | 0;
      parts++;
    }
    return this.#known(hash, record, parts);
  }

  #tree(node: PersistentMap<unknown>, isSet: boolean): object | null {
    if (node === null) return null;
    return this.#record({ ...node, left: this.#tree(node.left, isSet), right: this.#tree(node.right, isSet) }, isSet);
  }

  #known(hash: number, value: object, parts: number): object {
    // V8 stores integers of 30 bits without an object.
    for (let place = hash >> 2; ; place++) {
      const known = this.#byHash.get(place);
      if (known !== undefined && !hasSameParts(known, value, parts)) continue;
      if (known === undefined) {
        this.#byHash.set(place, value);
        this.#numbers.set(value, this.#numbers.size + 1);
        this.bytes += bytesPer.value + parts * bytesPer.part;
      }
      this.#hash = this.numberOf(known ?? value);
      return known ?? value;
    }
  }

  #hashOf(value: unknown): number {
    // A zxid needs more than 32 bits, and a tick can be a half.
    if (typeof value === 'number')
      return (Math.imul(value * 2, 0x2c1b3c6d) + ((value / 2 ** 31) | 0) * 0x3779 + 0x1234567) | 0;
    if (typeof value !== 'string') return value === true ? -1 : value === false ? -2 : -3;
    const known = this.#texts.get(value);
    if (known !== undefined) return known;
    this.#texts.set(value, -4 - this.#texts.size);
    return this.#hashOf(value);
  }
}

function hasSameParts(known: object, fresh: object, parts: number): boolean {
  if (Array.isArray(known) || Array.isArray(fresh))
    return (
      Array.isArray(known) &&
      Array.isArray(fresh) &&
      known.length === parts &&
      known.every((part, i) => part === fresh[i])
    );
  let left = parts;
  for (const name in known) {
    if ((known as Fields)[name] !== (fresh as Fields)[name]) return false;
    left--;
  }
  return left === 0;
}

function rebuilt(map: PersistentMap<unknown>): PersistentMap<unknown> {
  let tree: PersistentMap<unknown> = null;
  for (const [key, value] of mapEntries(map)) tree = mapSet(tree, key, value);
  return tree;
}
