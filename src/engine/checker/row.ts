/**
 * A situation as a row of integers, with a 64-bit fingerprint. The fingerprint is a sum over the cells, so a move costs only as
 * much as the cells that it changes. Zeros add nothing, so a row can get wider during a search.
 */
export class Row {
  readonly cells: Int32Array;
  /** The cells from here on are zero. */
  width = 0;
  low = 0;
  high = 0;
  /** For each column: its value and both terms at the last `keep`. */
  readonly #kept: Int32Array;
  /** The terms of the present values. */
  readonly #lows: Int32Array;
  readonly #highs: Int32Array;
  #keptLow = 0;
  #keptHigh = 0;
  /** The columns that `set` has changed since the last `keep`. */
  readonly #touched: number[] = [];
  #touches = 0;

  constructor(columns: number) {
    this.cells = new Int32Array(columns);
    this.#kept = new Int32Array(3 * columns);
    this.#lows = new Int32Array(columns);
    this.#highs = new Int32Array(columns);
  }

  get(column: number): number {
    return this.cells[column] as number;
  }

  set(column: number, value: number): void {
    if (this.cells[column] !== value) this.#change(column, value);
  }

  /** Whether it is what it was at the last `keep`. */
  isKept(): boolean {
    return this.low === this.#keptLow && this.high === this.#keptHigh;
  }

  /** Makes the present content the one to which `undo` returns. */
  keep(): void {
    const kept = this.#kept;
    for (let i = 0; i < this.#touches; i++) {
      const column = this.#touched[i] as number;
      kept[3 * column] = this.cells[column] as number;
      kept[3 * column + 1] = this.#lows[column] as number;
      kept[3 * column + 2] = this.#highs[column] as number;
    }
    this.#touches = 0;
    this.#keptLow = this.low;
    this.#keptHigh = this.high;
  }

  undo(): void {
    const kept = this.#kept;
    for (let i = 0; i < this.#touches; i++) {
      const column = this.#touched[i] as number;
      this.cells[column] = kept[3 * column] as number;
      this.#lows[column] = kept[3 * column + 1] as number;
      this.#highs[column] = kept[3 * column + 2] as number;
    }
    this.#touches = 0;
    this.low = this.#keptLow;
    this.high = this.#keptHigh;
  }

  /** Takes `width` cells from a store, and keeps them. */
  load(store: Int32Array, from: number, width: number): void {
    for (let i = 0; i < width; i++) this.set(i, store[from + i] as number);
    for (let i = width; i < this.width; i++) this.set(i, 0);
    this.keep();
  }

  #change(column: number, value: number): void {
    const low = lowTerm(column, value);
    const high = highTerm(column, value);
    this.low = (this.low + low - (this.#lows[column] as number)) | 0;
    this.high = (this.high + high - (this.#highs[column] as number)) | 0;
    this.cells[column] = value;
    this.#lows[column] = low;
    this.#highs[column] = high;
    this.#touched[this.#touches++] = column;
    if (column >= this.width) this.width = column + 1;
  }
}

/** The two halves use the finalizers of MurmurHash3 and of Wellons's lowbias32, so that they do not fail together. */
export function lowTerm(column: number, value: number): number {
  if (value === 0) return 0;
  let x = (Math.imul(value, 0x9e3779b1) + Math.imul(column + 1, 0x7feb352d)) | 0;
  x = Math.imul(x ^ (x >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}

function highTerm(column: number, value: number): number {
  if (value === 0) return 0;
  let x = Math.imul(value, 0x27d4eb2f) ^ Math.imul(column + 1, 0x165667b1);
  x = Math.imul(x ^ (x >>> 16), 0x7feb352d);
  x = Math.imul(x ^ (x >>> 15), 0x846ca68b);
  return x ^ (x >>> 16);
}
