import type { Symmetry } from '../contract/model';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { cutLink, emptyLink } from './automata';
import type { Cluster } from './cluster';
import { Names, type Views } from './names';
import { lowTerm } from './row';

/** If processes look the same but know each other, the checker tries their orders, up to this many. */
const mostOrders = 24;
/** The views of a cell and of its new parts take about as much memory as this many entries of a map. */
const entriesPerCell = 25;

/** The process at the i-th place gets the name of the `to[i]`-th. */
interface Order {
  readonly number: number;
  readonly to: readonly number[];
  /** A bit for each place that changes. */
  readonly moving: number;
  /** The same for the positions of all processes, and its inverse. */
  readonly moved: readonly number[];
  readonly back: readonly number[];
}

/**
 * Sorts the processes that are alike by what the situation says about each. Situations that differ only in their names then have
 * the same row. Returns how many situations the row stands for.
 */
export function folder(cluster: Cluster, symmetry: Symmetry<ProtocolTypes>, alike: readonly ProcessId[]): () => number {
  return new Folder(cluster, symmetry, alike).fold;
}

class Folder {
  readonly #cluster: Cluster;
  /** The positions of the alike, and for each position its place among them, or -1. */
  readonly #positions: readonly number[];
  readonly #places: readonly number[];
  readonly #kinds: Readonly<Record<'local' | 'link' | 'past', Pick<Kind<object>, 'views' | 'renamed'>>>;
  readonly #orders = new Map<number, Order>();
  readonly #shuffles: (readonly (readonly number[])[])[] = [];
  readonly #prints: Int32Array;
  readonly #sorted: number[];
  readonly #old: Int32Array;
  readonly #all: number;

  constructor(cluster: Cluster, symmetry: Symmetry<ProtocolTypes>, alike: readonly ProcessId[]) {
    const { automata, size } = cluster;
    this.#cluster = cluster;
    this.#positions = alike.map((id) => automata.position(id));
    this.#places = Array.from({ length: size }, (_, position) => this.#positions.indexOf(position));
    const names = new Names(symmetry, alike, automata.interner);
    const { locals, links } = automata;
    const { pasts } = cluster.audit;
    this.#kinds = {
      local: new Kind(cluster, names, locals, (body) => locals.of(body).number),
      link: new Kind(cluster, names, links, (arrivals) => automata.linkOf(arrivals)),
      past: new Kind(cluster, names, pasts, (past) => pasts.of(past).number),
    };
    this.#prints = new Int32Array(alike.length);
    this.#sorted = alike.map((_, place) => place);
    this.#old = new Int32Array(cluster.row.cells.length);
    this.#all = factorial(alike.length);
  }

  readonly fold = (): number => {
    const knowEachOther = this.#look();
    const [prints, sorted] = [this.#prints, this.#sorted];
    let isMoved = false;
    // Insertion sort: a move changes the print of only a few.
    for (let i = 0; i < sorted.length; i++) {
      let j = i;
      for (; j > 0 && (prints[sorted[j - 1] as number] as number) > (prints[i] as number); j--)
        sorted[j] = sorted[j - 1] as number;
      sorted[j] = i;
      isMoved ||= j !== i;
    }
    let [orders, ties] = [1, 0];
    for (let i = 1, run = 1; i < sorted.length; i++) {
      run = prints[sorted[i] as number] === prints[sorted[i - 1] as number] ? run + 1 : 1;
      orders *= run;
      if (run > 1) ties |= 1 << i;
    }
    if (isMoved || knowEachOther) this.#remember();
    if (knowEachOther && orders > 1 && orders <= mostOrders) return this.#all / this.#tryOrders(ties);
    if (isMoved) this.#rename(sorted);
    return this.#all / orders;
  };

  /** Computes the print of each. Returns whether one of them names another. */
  #look(): boolean {
    const cluster = this.#cluster;
    const { row, size } = cluster;
    const [prints, places] = [this.#prints, this.#places];
    let knowEachOther = false;
    prints.set(this.#kinds.past.views(row.get(cluster.pastColumn)).prints);
    for (let from = 0; from < size; from++) {
      const own = places[from] as number;
      const views = this.#kinds.local.views(row.get(from));
      knowEachOther = this.#note(views, own, -1, own === -1 ? from + 1 : 0) || knowEachOther;
      if (own !== -1) prints[own] = (prints[own] as number) + lowTerm(0, row.get(size + from));
    }
    for (const { from, to, column } of cluster.uses) {
      const link = row.get(column);
      if (link === emptyLink) continue;
      const own = places[from] as number;
      const other = places[to] as number;
      const side = (size + 1) * (own === -1 ? from + 2 : 1) + (other === -1 ? to + 1 : 0);
      // A cut link has the value of an empty one.
      const salt = link === cutLink ? -side : side;
      knowEachOther = this.#note(this.#kinds.link.views(link), own, other, salt) || knowEachOther;
    }
    return knowEachOther;
  }

  /** Adds a cell to the prints of its owners, or to all prints if none of them owns it. */
  #note({ prints: views, named }: Views, first: number, second: number, salt: number): boolean {
    const prints = this.#prints;
    if (first === -1 && second === -1) {
      for (let i = 0; i < prints.length; i++)
        prints[i] = (prints[i] as number) + lowTerm(2 * salt + 1, views[i] as number);
      return false;
    }
    if (first !== -1) prints[first] = (prints[first] as number) + lowTerm(2 * salt + 1, views[first] as number);
    if (second !== -1) prints[second] = (prints[second] as number) + lowTerm(2 * salt + 2, views[second] as number);
    return (first !== -1 && second !== -1) || (named & ~(1 << Math.max(first, second))) !== 0;
  }

  /** Takes the order of the tied ones that gives the smallest fingerprint. Returns how many orders give it. */
  #tryOrders(ties: number): number {
    const { row } = this.#cluster;
    let [best, count, low, high] = [this.#sorted as readonly number[], 0, 0, 0];
    this.#shuffles[ties] ??= shufflesOf([...this.#sorted.keys()], ties);
    for (const shuffle of this.#shuffles[ties]) {
      const sorted = shuffle.map((i) => this.#sorted[i] as number);
      this.#rename(sorted);
      if (count > 0 && row.low === low && row.high === high) count++;
      else if (count === 0 || row.low < low || (row.low === low && row.high < high))
        [best, count, low, high] = [sorted, 1, row.low, row.high];
    }
    if (row.low !== low || row.high !== high) this.#rename(best);
    return count;
  }

  /** Copies the cells before they are renamed. */
  #remember(): void {
    const { cells, width } = this.#cluster.row;
    for (let column = 0; column < width; column++) this.#old[column] = cells[column] as number;
  }

  #rename(sorted: readonly number[]): void {
    const cluster = this.#cluster;
    const { row, size, pastColumn } = cluster;
    const old = this.#old;
    const order = this.#orderOf(sorted);
    const { moved, back } = order;
    row.set(pastColumn, this.#kinds.past.renamed(old[pastColumn] as number, order));
    for (let from = 0; from < size; from++) {
      const to = moved[from] as number;
      row.set(to, this.#kinds.local.renamed(old[from] as number, order));
      row.set(size + to, old[size + from] as number);
    }
    for (const { from, to, column } of cluster.uses) {
      const link = old[column] as number;
      if (link !== emptyLink)
        cluster.setLink(
          moved[from] as number,
          moved[to] as number,
          link === cutLink ? link : this.#kinds.link.renamed(link, order),
        );
      if (old[cluster.columnOf(back[from] as number, back[to] as number)] === emptyLink) row.set(column, emptyLink);
    }
  }

  #orderOf(sorted: readonly number[]): Order {
    let key = 0;
    for (const place of sorted) key = key * sorted.length + place;
    return this.#orders.get(key) ?? this.#newOrder(key, sorted);
  }

  #newOrder(key: number, sorted: readonly number[]): Order {
    const to = sorted.map((_, place) => sorted.indexOf(place));
    const moved = this.#places.map((place, position) => this.#positions[to[place] ?? -1] ?? position);
    const moving = to.reduce((bits, place, i) => (place === i ? bits : bits | (1 << i)), 0);
    const order = {
      number: this.#orders.size,
      to,
      moving,
      moved,
      back: moved.map((_, position) => moved.indexOf(position)),
    };
    this.#orders.set(key, order);
    return order;
  }
}

/** One kind of cell: states, links or pasts. */
class Kind<T extends object> {
  readonly #views: Views[] = [];
  readonly #renamed: Map<number, number>[] = [];
  readonly #cluster: Cluster;
  readonly #names: Names;
  readonly #table: { readonly all: readonly { readonly value: T }[] };
  readonly #numberOf: (value: T) => number;

  constructor(
    cluster: Cluster,
    names: Names,
    table: { readonly all: readonly { readonly value: T }[] },
    numberOf: (value: T) => number,
  ) {
    [this.#cluster, this.#names, this.#table, this.#numberOf] = [cluster, names, table, numberOf];
  }

  views(cell: number): Views {
    while (cell >= this.#views.length) {
      this.#views.push(this.#names.views(this.#table.all[this.#views.length]?.value));
      this.#renamed.push(new Map());
      this.#cluster.automata.entries += entriesPerCell;
    }
    return this.#views[cell] as Views;
  }

  renamed(cell: number, { number, to, moving }: Order): number {
    const { named } = this.views(cell);
    if ((named & moving) === 0) return cell;
    // Most cells name one process. Then only its new name matters.
    const key = (named & (named - 1)) === 0 ? -1 - (to[31 - Math.clz32(named)] as number) : number;
    const renamed = this.#renamed[cell] as Map<number, number>;
    const known = renamed.get(key);
    if (known !== undefined) return known;
    const made = this.#numberOf(this.#names.renamed(this.#table.all[cell]?.value, to, moving) as T);
    renamed.set(key, made);
    this.#cluster.automata.entries++;
    return made;
  }
}

/** All orders in which each place stays among those with the same print. `ties` has a bit for each that is tied with the one before. */
function shufflesOf(places: readonly number[], ties: number): readonly (readonly number[])[] {
  if (places.length === 0) return [[]];
  let tied = 1;
  while (tied < places.length && (ties >>> tied) & 1) tied++;
  return places
    .slice(0, tied)
    .flatMap((place, i) => shufflesOf(places.toSpliced(i, 1), ties >>> 1).map((rest) => [place, ...rest]));
}

const factorial = (count: number): number => (count <= 1 ? 1 : count * factorial(count - 1));
