/** A function in the profile. `file` is empty for functions of the JavaScript engine. */
export interface ProfileNode {
  readonly id: number;
  readonly name: string;
  readonly file: string;
}
export interface SampledProfile {
  readonly nodes: readonly ProfileNode[];
  /** The running function at each sample, and the microseconds since the last sample. */
  readonly samples: readonly number[];
  readonly timeDeltas: readonly number[];
}
export interface FunctionTime {
  readonly name: string;
  readonly file: string;
  /** The share of the total running time. */
  readonly share: number;
}

const resting: readonly string[] = ['(idle)', '(root)'];

/** The time in each function, without the functions that it calls. The slowest comes first. */
export function selfTimes({ nodes, samples, timeDeltas }: SampledProfile): readonly FunctionTime[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const spent = new Map<string, { readonly node: ProfileNode; readonly time: number }>();
  let all = 0;
  samples.forEach((id, i) => {
    const node = byId.get(id);
    // Count the time until the next sample.
    const time = timeDeltas[i + 1] ?? 0;
    if (node === undefined || resting.includes(node.name)) return;
    const key = `${node.file} ${node.name}`;
    spent.set(key, { node, time: (spent.get(key)?.time ?? 0) + time });
    all += time;
  });
  return [...spent.values()]
    .sort((a, b) => b.time - a.time)
    .map(({ node: { name, file }, time }) => ({ name, file, share: time / all }));
}

/** Sums the shares of each group. The largest comes first. */
export function sharesBy(
  functions: readonly FunctionTime[],
  groupOf: (entry: FunctionTime) => string,
): readonly { readonly name: string; readonly share: number }[] {
  const shares = new Map<string, number>();
  for (const entry of functions) shares.set(groupOf(entry), (shares.get(groupOf(entry)) ?? 0) + entry.share);
  return Array.from(shares, ([name, share]) => ({ name, share })).sort((a, b) => b.share - a.share);
}

/** The part of the program that contains a function. */
export function partOf({ name, file }: FunctionTime): string {
  if (name === '(garbage collector)') return 'garbage collection';
  if (file.includes('node_modules/xstate/')) return 'XState';
  if (file.startsWith('src/engine/kernel/')) return 'kernel';
  if (file.startsWith('src/protocols/shared/machine')) return 'bridge to XState';
  if (/^src\/protocols\/[^/]+\/model\/invariants\b/.test(file)) return 'invariants';
  if (file.startsWith('src/protocols/')) return 'ZooKeeper';
  return file === '' || file.startsWith('node:') ? 'JavaScript engine' : 'other';
}
