// Figure 2 of the Raft paper on lists of terms, slow and obvious. It shares no code with the product.

export type Terms = readonly number[];
export type Logs = readonly Terms[];

/** Reads `1 1 / 1 2 / -`. */
export const logsOf = (text: string): Logs => text.split('/').map((log) => (log.match(/\d+/g) ?? []).map(Number));
export const keyOf = (logs: Logs): string =>
  logs
    .map((log) => log.join(' ') || '-')
    .sort()
    .join(' / ');

/** Section 5.4.1. */
export function grants(voter: Terms, candidate: Terms): boolean {
  const [own, theirs] = [voter.at(-1) ?? 0, candidate.at(-1) ?? 0];
  return theirs > own || (theirs === own && candidate.length >= voter.length);
}

/** AppendEntries, steps 3 and 4. */
export const receive = (log: Terms, prefix: Terms): Terms =>
  prefix.every((term, i) => log[i] === term) ? log : prefix;

/** The keys of all states with entries up to a term and a length. Later leaders append nothing. */
export function reachable(servers: number, terms: number, length: number): ReadonlySet<string> {
  const states = new Set([keyOf(Array(servers).fill([]))]);
  for (let term = 1; term <= terms; term++)
    for (const state of [...states]) for (const next of afterTerm(logsOf(state), term, length)) states.add(keyOf(next));
  // This loop also visits the states that it adds.
  for (const state of states) for (const next of afterTerm(logsOf(state), terms + 1, 0)) states.add(keyOf(next));
  return states;
}

function* afterTerm(logs: Logs, term: number, length: number): Generator<Logs> {
  for (const [leader, own] of logs.entries()) {
    if (2 * logs.filter((log) => grants(log, own)).length <= logs.length) continue;
    for (let log = own; log === own || log.length <= length; log = [...log, term]) {
      const prefixes = [[], ...log.map((_, i) => log.slice(0, i + 1))];
      yield* product(
        logs.map((old, i) => (i === leader ? [log] : [...new Set(prefixes.map((each) => receive(old, each)))])),
      );
    }
  }
}

const product = (choices: readonly Logs[]): readonly Logs[] =>
  choices.reduce<readonly Logs[]>((all, options) => all.flatMap((logs) => options.map((log) => [...logs, log])), [[]]);

/** All lists of this length that keep the order of the items, with repeats. */
const multisets = <T>(items: readonly T[], length: number): readonly (readonly T[])[] =>
  length === 0
    ? [[]]
    : items.flatMap((item, i) => multisets(items.slice(i), length - 1).map((rest) => [item, ...rest]));

/** All states whose terms never fall, in one order of the servers. */
export function allStates(servers: number, terms: number, length: number): readonly Logs[] {
  const numbers = Array.from({ length: terms }, (_, i) => i + 1);
  return multisets(Array.from({ length: length + 1 }, (_, i) => multisets(numbers, i)).flat(), servers);
}
