import type { Row } from './row';

const chunkBits = 16;
const chunkLength = 1 << chunkBits;

/**
 * The situations that a search has seen, numbered in the order of their discovery. It stores a fingerprint and 6 bytes that lead
 * back to the start. A whole row is stored only while it waits for its turn.
 */
export class StateSet {
  size = 0;
  /** The number of the next situation that `next` returns. */
  taken = 0;
  /** Pairs of words, with linear probing. Two zeros are a free place. */
  #table = new Int32Array(1 << 11);
  readonly #parents: Int32Array[] = [];
  readonly #moves: Uint16Array[] = [];
  /** Each waiting row is its width and then its cells. A width of -1 ends a chunk. */
  readonly #queue: Int32Array[] = [];
  #head = 0;
  #tail = chunkLength;

  /** Adds the row unless it is known. */
  add(row: Row, parent: number, move: number): boolean {
    if (!insert(this.#table, row.low, row.high === 0 ? 1 : row.high)) return false;
    const place = this.size & (chunkLength - 1);
    if (place === 0) {
      this.#parents.push(new Int32Array(chunkLength));
      this.#moves.push(new Uint16Array(chunkLength));
    }
    (this.#parents[this.size >>> chunkBits] as Int32Array)[place] = parent;
    (this.#moves[this.size >>> chunkBits] as Uint16Array)[place] = move;
    this.#enqueue(row);
    this.size++;
    if (this.size * 8 > this.#table.length * 3) this.#grow();
    return true;
  }

  /** Loads the oldest waiting row, and returns its number. */
  next(row: Row): number {
    if (this.#queue[0]?.[this.#head] === -1) {
      this.#queue.shift();
      this.#head = 0;
    }
    const chunk = this.#queue[0] as Int32Array;
    const width = chunk[this.#head] as number;
    row.load(chunk, this.#head + 1, width);
    this.#head += width + 1;
    return this.taken++;
  }

  /** The moves from the start to a situation. */
  movesTo(state: number): number[] {
    const moves: number[] = [];
    for (let at = state; at > 0;) {
      const [chunk, place] = [at >>> chunkBits, at & (chunkLength - 1)];
      moves.push(this.#moves[chunk]?.[place] as number);
      at = this.#parents[chunk]?.[place] as number;
    }
    return moves.reverse();
  }

  /** The most memory that it needs until it has `more` new situations. While the table doubles, the old one still exists. */
  bytes(more = 0): number {
    const tables = (this.size + more) * 8 > this.#table.length * 3 ? 3 : 1;
    return tables * this.#table.byteLength + (this.#parents.length * 6 + this.#queue.length * 4) * chunkLength;
  }

  #enqueue({ cells, width }: Row): void {
    if (this.#tail + width + 2 > chunkLength) {
      const full = this.#queue.at(-1);
      if (full !== undefined) full[this.#tail] = -1;
      this.#queue.push(new Int32Array(chunkLength));
      this.#tail = 0;
    }
    const chunk = this.#queue[this.#queue.length - 1] as Int32Array;
    let tail = this.#tail;
    chunk[tail++] = width;
    for (let i = 0; i < width; i++) chunk[tail++] = cells[i] as number;
    this.#tail = tail;
  }

  #grow(): void {
    const old = this.#table;
    this.#table = new Int32Array(old.length * 2);
    for (let i = 0; i < old.length; i += 2)
      if (old[i + 1] !== 0) insert(this.#table, old[i] as number, old[i + 1] as number);
  }
}

/** `high` is never zero. Returns false if the table has the pair already. */
function insert(table: Int32Array, low: number, high: number): boolean {
  const mask = table.length - 1;
  for (let i = (low << 1) & mask; ; i = (i + 2) & mask) {
    const found = table[i + 1];
    if (found === high && table[i] === low) return false;
    if (found !== 0) continue;
    table[i] = low;
    table[i + 1] = high;
    return true;
  }
}
