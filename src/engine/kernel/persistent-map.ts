import { oncePer } from './once-per';

/**
 * An immutable map with string keys, ordered by their UTF-16 code units. Setting or deleting a key copies O(log n)
 * entries and shares the others with the old version. A trace keeps many versions, and a plain `Map` would need a full
 * copy for each.
 *
 * It is a weight-balanced search tree (Adams, with the parameters that Hirai and Yamamoto proved correct in 2011).
 * `null` is the empty map. Never compare two maps as plain data: trees with the same entries can have different shapes.
 */
export type PersistentMap<V> = MapNode<V> | null;

interface MapNode<V> {
  readonly key: string;
  readonly value: V;
  /** The number of entries in this subtree. */
  readonly size: number;
  readonly left: PersistentMap<V>;
  readonly right: PersistentMap<V>;
}

export const emptyMap = <V>(): PersistentMap<V> => null;

/** The number of entries. This takes constant time. */
export const mapSize = <V>(map: PersistentMap<V>): number => (map === null ? 0 : map.size);

export function mapGet<V>(map: PersistentMap<V>, key: string): V | undefined {
  let node = map;
  while (node !== null) {
    if (key === node.key) return node.value;
    // Do not compare by locale. The order must be the same on every machine, or a replay could differ.
    node = key < node.key ? node.left : node.right;
  }
  return undefined;
}

/** Sets a key. Returns the same map if the key already has this value. */
export function mapSet<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  if (map === null) return join(key, value, null, null);
  if (key === map.key) return Object.is(map.value, value) ? map : join(key, value, map.left, map.right);
  if (key < map.key) {
    // If nothing changed below, return the same map. Then callers can compare versions by identity.
    const left = mapSet(map.left, key, value);
    return left === map.left ? map : balance(map, left, map.right);
  }
  const right = mapSet(map.right, key, value);
  return right === map.right ? map : balance(map, map.left, right);
}

/** Deletes a key. Returns the same map if it does not contain the key. */
export function mapDelete<V>(map: PersistentMap<V>, key: string): PersistentMap<V> {
  if (map === null) return null;
  if (key === map.key) return glue(map.left, map.right);
  if (key < map.key) {
    const left = mapDelete(map.left, key);
    return left === map.left ? map : balance(map, left, map.right);
  }
  const right = mapDelete(map.right, key);
  return right === map.right ? map : balance(map, map.left, right);
}

/** Iterates over the entries, ordered by key. */
export function* mapEntries<V>(map: PersistentMap<V>): Generator<readonly [key: string, value: V], void> {
  // A recursive generator would pass each entry through every level of the tree.
  const path: MapNode<V>[] = [];
  let node = map;
  while (node !== null || path.length > 0) {
    for (; node !== null; node = node.left) path.push(node);
    const next = path.pop();
    if (next === undefined) return;
    yield [next.key, next.value];
    node = next.right;
  }
}

export type MapFilter<V> = (map: PersistentMap<V>) => readonly (readonly [key: string, value: V])[];

/** Finds the entries whose value fits, ordered by key. It remembers each subtree, so a new version costs only its changes. */
export function mapFilter<V>(fits: (value: V) => boolean): MapFilter<V> {
  const inNode = oncePer(
    ({ key, value, left, right }: MapNode<V>): ReturnType<MapFilter<V>> =>
      inMap(left).concat(fits(value) ? [[key, value]] : [], inMap(right)),
  );
  const inMap: MapFilter<V> = (map) => (map === null ? [] : inNode(map));
  return inMap;
}

/** The heavier subtree weighs at most `heaviest` times as much. The proof holds only for these two numbers. */
const heaviest = 3;
const singleRotation = 2;
/** With plain sizes, a single entry next to an empty subtree would already be too heavy. */
const weight = <V>(map: PersistentMap<V>): number => mapSize(map) + 1;

function join<V>(key: string, value: V, left: PersistentMap<V>, right: PersistentMap<V>): MapNode<V> {
  return { key, value, size: mapSize(left) + mapSize(right) + 1, left, right };
}

/** Puts `node` above these subtrees and restores the balance. One subtree can have gained or lost one entry. */
function balance<V>(node: MapNode<V>, left: PersistentMap<V>, right: PersistentMap<V>): MapNode<V> {
  if (right !== null && weight(right) > heaviest * weight(left)) return rotateLeft(node, left, right);
  if (left !== null && weight(left) > heaviest * weight(right)) return rotateRight(node, left, right);
  return join(node.key, node.value, left, right);
}

function rotateLeft<V>(node: MapNode<V>, left: PersistentMap<V>, right: MapNode<V>): MapNode<V> {
  const inner = right.left;
  if (inner === null || weight(inner) < singleRotation * weight(right.right)) {
    return join(right.key, right.value, join(node.key, node.value, left, inner), right.right);
  }
  // `inner` is heavy. A single rotation would move all of it to the left side, so split it between both sides.
  const lower = join(node.key, node.value, left, inner.left);
  return join(inner.key, inner.value, lower, join(right.key, right.value, inner.right, right.right));
}

function rotateRight<V>(node: MapNode<V>, left: MapNode<V>, right: PersistentMap<V>): MapNode<V> {
  const inner = left.right;
  if (inner === null || weight(inner) < singleRotation * weight(left.left)) {
    return join(left.key, left.value, left.left, join(node.key, node.value, inner, right));
  }
  const lower = join(node.key, node.value, inner.right, right);
  return join(inner.key, inner.value, join(left.key, left.value, left.left, inner.left), lower);
}

/** Joins the subtrees of a deleted entry. The next smaller or larger entry becomes their root. */
function glue<V>(left: PersistentMap<V>, right: PersistentMap<V>): PersistentMap<V> {
  if (left === null) return right;
  if (right === null) return left;
  // Take the entry from the larger side, so that the smaller one does not become too light.
  if (left.size > right.size) {
    const neighbour = lastEntry(left);
    return balance(neighbour, mapDelete(left, neighbour.key), right);
  }
  const neighbour = firstEntry(right);
  return balance(neighbour, left, mapDelete(right, neighbour.key));
}

function firstEntry<V>(map: MapNode<V>): MapNode<V> {
  let node = map;
  while (node.left !== null) node = node.left;
  return node;
}

function lastEntry<V>(map: MapNode<V>): MapNode<V> {
  let node = map;
  while (node.right !== null) node = node.right;
  return node;
}
