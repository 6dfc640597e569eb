import type { Symmetry } from '../contract/model';
import type { ProtocolTypes } from '../kernel/protocol';
import { type Interner, isMapNode } from './intern';
import { lowTerm } from './row';

type Fields = Readonly<Record<string, unknown>>;

/** What a value says about each of the processes that are alike, without their names. */
export interface Views {
  /** A bit for each of them that the value names. */
  readonly named: number;
  /** For each of them, a hash of the value in which it is “me” and all others are “somebody”. */
  readonly prints: Int32Array;
  /** The hash in which all are “somebody”. */
  readonly anonymous: number;
}

/** What the numbers below a field are. */
type Role = 'plain' | 'ids' | 'keyed' | 'fixed';

/** The fields that the checker itself adds. */
const ownIds = ['self', 'from', 'target'];
const [me, somebody] = [0x51ed27, 0x2f6b19];

/** Finds and changes the names of processes in interned values. */
export class Names {
  readonly #alike: readonly number[];
  readonly #interner: Interner;
  readonly #roles: ReadonlyMap<string, Role>;
  readonly #known: Readonly<Record<Role, Map<unknown, Views>>> = {
    plain: new Map(),
    ids: new Map(),
    keyed: new Map(),
    fixed: new Map(),
  };

  constructor({ ids, keyed, fixed }: Symmetry<ProtocolTypes>, alike: readonly number[], interner: Interner) {
    [this.#alike, this.#interner] = [alike, interner];
    const all = { ids: [...ownIds, ...ids], keyed, fixed: ['memory', ...fixed] };
    this.#roles = new Map(
      Object.entries(all).flatMap(([role, fields]) => fields.map((field) => [field, role as Role])),
    );
  }

  views(value: unknown, role: Role = 'plain'): Views {
    const known = this.#known[role].get(value);
    if (known !== undefined) return known;
    const isWhole = typeof value !== 'object' || value === null || role === 'fixed';
    const views = isWhole ? this.#ofWhole(value, role) : this.#ofParts(value, role);
    this.#known[role].set(value, views);
    return views;
  }

  /** The i-th process gets the name of the `to[i]`-th. Parts that name none of those that move stay the same objects. */
  renamed(value: unknown, to: readonly number[], moving: number, role: Role = 'plain'): unknown {
    if ((this.views(value, role).named & moving) === 0) return value;
    if (typeof value === 'number') return this.#alike[to[this.#alike.indexOf(value)] as number];
    if (Array.isArray(value)) return value.map((each) => this.renamed(each, to, moving, role));
    const record: Record<string, unknown> = {};
    for (const field in value as Fields) {
      const key = role === 'keyed' ? String(this.renamed(Number(field), to, moving, 'ids')) : field;
      record[key] = this.renamed((value as Fields)[field], to, moving, this.#roleOf(value as Fields, field, role));
    }
    return record;
  }

  #roleOf(parent: object, field: string, above: Role): Role {
    if (field === 'size' && isMapNode(parent)) return 'fixed';
    return this.#roles.get(field) ?? (above === 'ids' ? above : 'plain');
  }

  #ofWhole(value: unknown, role: Role): Views {
    const place = role === 'ids' ? this.#alike.indexOf(value as number) : -1;
    const anonymous = place === -1 ? this.#interner.numberOf(this.#interner.of([value])) : somebody;
    const prints = new Int32Array(this.#alike.length).fill(anonymous);
    if (place !== -1) prints[place] = me;
    return { named: place === -1 ? 0 : 1 << place, prints, anonymous };
  }

  /** Sums do not depend on the order of the parts, because that order can depend on names. So a few equal situations stay apart. */
  #ofParts(value: object, role: Role): Views {
    const prints = new Int32Array(this.#alike.length).fill(1);
    let [named, anonymous] = [0, 1];
    const isList = Array.isArray(value);
    for (const field in value) {
      const key = role === 'keyed' ? this.views(Number(field), 'ids') : this.views(isList ? '' : field);
      const part = this.views((value as Fields)[field], isList ? role : this.#roleOf(value, field, role));
      named |= key.named | part.named;
      anonymous = (anonymous + lowTerm(key.anonymous, part.anonymous)) | 0;
      for (let i = 0; i < prints.length; i++)
        prints[i] = (prints[i] as number) + lowTerm(key.prints[i] as number, part.prints[i] as number);
    }
    return { named, prints, anonymous };
  }
}
