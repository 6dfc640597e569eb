import { replaced, withOneMore } from './exact-lists';

/**
 * An immutable list. It is a trie with 32-wide leaves and a tail, as in Clojure. Each version shares most of its nodes
 * with the one before, so `push` copies O(log n) elements and not O(n). Logs and traces use it.
 */
export interface Vector<T> {
  readonly length: number;
  readonly shift: number;
  readonly root: TrieNode<T>;
  readonly tail: readonly T[];
}
type TrieNode<T> = readonly (TrieNode<T> | T)[];

const bits = 5;
const width = 1 << bits;
const mask = width - 1;

const nothing: Vector<never> = { length: 0, shift: bits, root: [], tail: [] };
export const emptyVector = <T>(): Vector<T> => nothing;

export function vectorOf<T>(elements: Iterable<T>): Vector<T> {
  let vector = emptyVector<T>();
  for (const element of elements) vector = push(vector, element);
  return vector;
}

/**
 * The position of the first element in the tail. Only the empty vector has an empty tail, so `last` needs no search.
 */
const tailStart = (length: number): number => (length === 0 ? 0 : ((length - 1) >>> bits) << bits);

/** The element at a position, or undefined if there is none. */
export function at<T>(vector: Vector<T>, index: number): T | undefined {
  if (index < 0 || index >= vector.length) return undefined;
  return leaf(vector, index)[index & mask];
}

export const last = <T>(vector: Vector<T>): T | undefined => vector.tail[vector.tail.length - 1];

function leaf<T>(vector: Vector<T>, index: number): readonly T[] {
  if (index >= tailStart(vector.length)) return vector.tail;
  let node: TrieNode<T> = vector.root;
  for (let level = vector.shift; level > 0; level -= bits) node = node[(index >>> level) & mask] as TrieNode<T>;
  return node as readonly T[];
}

/** Adds an element at the end. */
export function push<T>(vector: Vector<T>, element: T): Vector<T> {
  const { length, shift, root, tail } = vector;
  // 31 of 32 times, only the tail changes, and both versions share the whole trie.
  if (tail.length < width) return { length: length + 1, shift, root, tail: withOneMore(tail, element) };
  const full = length - width;
  // The root has room for `1 << shift` leaves. A full root becomes the first child of a new one, so that no leaf moves.
  const overflows = full >>> bits >= 1 << shift;
  const grown = overflows ? ([root] as TrieNode<T>) : root;
  const newShift = overflows ? shift + bits : shift;
  return { length: length + 1, shift: newShift, root: place(grown, newShift, full, tail), tail: [element] };
}

function place<T>(node: TrieNode<T>, level: number, index: number, leafNode: readonly T[]): TrieNode<T> {
  const slot = (index >>> level) & mask;
  // After `take`, there can be old nodes to the right of the slot. Drop them, or a new branch would keep the steps of the
  // old one in memory.
  const copy = node.slice(0, slot + 1);
  copy[slot] =
    level === bits ? leafNode : place((node[slot] as TrieNode<T> | undefined) ?? [], level - bits, index, leafNode);
  return copy;
}

/** Replaces an element, which must exist. Earlier versions keep the old one. */
export function set<T>(vector: Vector<T>, index: number, element: T): Vector<T> {
  const { length, shift, root, tail } = vector;
  const start = tailStart(length);
  if (index >= start) return { length, shift, root, tail: replaced(tail, index - start, element) };
  return { length, shift, root: setIn(root, shift, index, element), tail };
}

function setIn<T>(node: TrieNode<T>, level: number, index: number, element: T): TrieNode<T> {
  const slot = (index >>> level) & mask;
  return replaced(node, slot, level === 0 ? element : setIn(node[slot] as TrieNode<T>, level - bits, index, element));
}

/** Keeps the first `length` elements. It copies only the tail. */
export function take<T>(vector: Vector<T>, length: number): Vector<T> {
  if (length >= vector.length) return vector;
  if (length <= 0) return emptyVector();
  const start = tailStart(length);
  let { shift, root } = vector;
  const tail = leaf(vector, start).slice(0, length - start);
  // Remove root levels that the shorter vector does not need. Otherwise `push` would add leaves at the wrong level.
  while (shift > bits && start <= 1 << shift) {
    root = (root[0] as TrieNode<T> | undefined) ?? [];
    shift -= bits;
  }
  return { length, shift, root, tail };
}

/** Iterates over the elements from position `from` up to, but not including, `to`. */
export function* slice<T>(vector: Vector<T>, from = 0, to: number = vector.length): Generator<T> {
  for (let index = Math.max(0, from); index < Math.min(to, vector.length);) {
    // Find each leaf only once. With `at`, a loop over a long run would search the trie for every step.
    const elements = leaf(vector, index);
    for (let i = index & mask; i < elements.length && index < to; i++, index++) yield elements[i] as T;
  }
}

/** The elements of `slice` as an array of exactly their number. */
export function toArray<T>(vector: Vector<T>, from = 0, to: number = vector.length): T[] {
  const first = Math.max(0, from);
  const elements = new Array<T>(Math.max(0, Math.min(to, vector.length) - first));
  for (let i = 0; i < elements.length; i++) elements[i] = at(vector, first + i) as T;
  return elements;
}

/** How many elements at the beginning are the same (`===`) in both. It skips the leaves that they share. */
export function sharedLength<T>(a: Vector<T>, b: Vector<T>): number {
  const end = Math.min(a.length, b.length);
  let index = 0;
  while (index < end && leaf(a, index) === leaf(b, index)) index += width;
  while (index < end && at(a, index) === at(b, index)) index++;
  return Math.min(index, end);
}

/** Finds the first element with `isAfter` by binary search. It must be true for all later elements too. */
export function lowerBound<T>(vector: Vector<T>, isAfter: (element: T) => boolean): number {
  let low = 0;
  let high = vector.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isAfter(at(vector, middle) as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}
