import {
  type Account,
  type Finding,
  known,
  type Reign,
  type Said,
  type Search,
  type Server,
  type Sync,
} from './account';
import type { Clock } from './clocks';
import { type History, historyOf, type Outage, outagesOf } from './history';
import { groupBy, type Log } from './log';
import { sayerOf, shared, spanText } from './sentences';
import type { Fact, Quote, System } from './system';

/** Everything that Ensemble says about some logs. Only `quotes` has text of them, and `notes` can name a file. */
export interface Report extends History {
  readonly system: string;
  readonly catalogue: string;
  readonly servers: readonly (Server & { readonly hasLog: boolean; readonly clockMs: number | null })[];
  readonly reigns: readonly Reign[];
  readonly outages: readonly Outage[];
  readonly syncs: readonly Sync[];
  readonly findings: readonly Finding[];
  /** The headline if there is no finding. */
  readonly verdict: Said | null;
  readonly remarks: readonly Said[];
  /** What was missing, corrected or skipped. */
  readonly notes: readonly Said[];
  readonly quotes: ReadonlyMap<number, Quote>;
}

/** How much of the files was of use. */
interface Yield {
  readonly lines: number;
  readonly known: number;
  readonly dropped: number;
  /** The files without a known line. */
  readonly unused: readonly string[];
}

export function reportOf(system: System, log: Log<Fact>, clocks: ReadonlyMap<string, Clock>, read: Yield): Report {
  const { name, catalogue } = system;
  const account = system.account(log);
  const servers = account.servers.map((server) => ({
    ...server,
    hasLog: log.byServer.has(server.id),
    clockMs: clocks.get(server.id)?.offsetMs ?? null,
  }));
  const inOrder = account.findings.toSorted((a, b) => a.at - b.at);
  const causes = [...groupBy(inOrder, ({ kind, id }) => `${kind} ${id}`).values()].flatMap((same) => same.slice(0, 1));
  // It is a symptom, so it comes after the causes.
  const findings = [...causes, ...noQuorum(account, catalogue)];
  const history = historyOf({ ...account, findings }, log, catalogue);
  const outages = outagesOf(account.reigns);
  const verdict = findings.length > 0 ? null : verdictOf(account, history, outages);
  const nameless = log.named.length === 0 ? [note('nameless', {})] : [];
  const notes = [...nameless, ...notesOnServers(servers, clocks), ...notesOnFiles(read)];
  const { reigns, syncs, remarks } = account;
  const proved = [...reigns, ...findings, ...remarks, ...notes, ...history.moments.flatMap(({ said }) => said ?? [])];
  const wanted = new Set([...proved.map(({ proof }) => proof), ...syncs, ...outages].flatMap(({ lines }) => lines));
  const quotes = new Map<number, Quote>();
  for (const event of log.events)
    for (const quote of event.quotes) if (wanted.has(quote.id)) quotes.set(quote.id, quote);
  return {
    system: name,
    catalogue,
    servers,
    reigns,
    outages,
    syncs,
    findings,
    verdict,
    remarks,
    notes,
    quotes,
    ...history,
  };
}

/** A healthy election takes a few seconds at most. */
const longSearchMs = 15_000;

/** A server has looked for a leader for a long time, in which no log shows one. */
function noQuorum({ searches, reigns, servers }: Account, catalogue: string): readonly Finding[] {
  const gaps = [-Infinity, ...reigns.map(({ ending }) => ending?.at ?? Infinity)].map((from, i) => ({
    from,
    to: reigns[i]?.from ?? Infinity,
  }));
  const leaderless = (search: Search): Search[] =>
    gaps
      .map(({ from, to }) => ({ ...search, from: Math.max(from, search.from), to: Math.min(to, search.to) }))
      .filter(({ from, to }) => to - from >= longSearchMs);
  const [first] = searches
    .filter(({ from, to }) => to - from >= longSearchMs)
    .flatMap(leaderless)
    .sort((a, b) => a.from - b.from);
  if (first === undefined) return [];
  const name = servers.find(({ id }) => id === first.by)?.name;
  const time = spanText(first.to - first.from);
  return [
    {
      kind: 'no-quorum',
      id: null,
      at: first.from + longSearchMs,
      says: name === undefined ? shared('no-quorum.nameless', { time }) : shared('no-quorum', { name, time }),
      because: shared('no-quorum.because'),
      advice: sayerOf(catalogue)('no-quorum.advice'),
      lesson: 'five-servers',
      proof: known(first.lines),
    },
  ];
}

/** "Nothing is wrong" needs a leader, and all others following it. Less than that is only the lack of a known fault. */
function verdictOf({ servers, reigns }: Account, { lastStates }: History, outages: readonly Outage[]): Said {
  const last = reigns.at(-1);
  const nameOf = (reign: Reign): string => servers.find(({ id }) => id === reign.id)?.name ?? '?';
  const lost = reigns.findLast(({ ending }) => ending?.lacksLogs);
  if (lost?.ending) {
    const { because, proof } = lost.ending;
    return { kind: 'unclear', says: shared('verdict.unexplained', { name: nameOf(lost) }), because, proof };
  }
  const unclear = { kind: 'unclear', says: shared('verdict.unclear') };
  if (last === undefined) return { ...unclear, because: shared('verdict.neverLeader'), proof: known([]) };
  const { ending, proof } = last;
  if (ending !== null) return { ...unclear, because: shared('verdict.noLeader'), proof: known(ending.proof.lines) };
  const name = nameOf(last);
  const names = servers
    .filter(({ id }) => id !== last.id && lastStates.get(id)?.role !== 'follows')
    .map((server) => server.name);
  if (names.length > 0) return { ...unclear, because: shared('verdict.missing', { name, names }), proof };
  const count = outages.length;
  const time = spanText(outages.reduce((sum, { from, to }) => sum + (to ?? from) - from, 0));
  // A fragment can name nobody but the leader.
  const follow = servers.length > 1 ? shared('verdict.follow', { name }) : null;
  return count === 0
    ? { kind: 'healthy', says: shared('verdict.healthy'), because: follow, proof }
    : {
        kind: 'recovered',
        says: shared('verdict.recovered'),
        because: shared('verdict.outages', { name, count, time }),
        proof,
      };
}

const note = (kind: string, values: Said['says']['values'], proof = known([])): Said => ({
  kind,
  says: shared(`note.${kind}`, values),
  because: null,
  proof,
});

function notesOnServers(servers: Report['servers'], clocks: ReadonlyMap<string, Clock>): readonly Said[] {
  const namesOf = (some: Report['servers']): readonly string[] => some.map(({ name }) => name);
  const missing = namesOf(servers.filter(({ hasLog }) => !hasLog));
  const unlinked = namesOf(servers.filter(({ hasLog, clockMs }) => hasLog && clockMs === null));
  const corrected = servers.flatMap(({ id, name, clockMs }) => {
    const proof = { lines: clocks.get(id)?.lines ?? [], inferredBy: shared('rule.clock') };
    return clockMs ? [note(clockMs > 0 ? 'ahead' : 'behind', { name, time: spanText(clockMs) }, proof)] : [];
  });
  return [
    ...corrected,
    ...(unlinked.length > 0 ? [note('unlinked', { names: unlinked })] : []),
    ...(missing.length > 0 ? [note('missing', { names: missing })] : []),
  ];
}

const notesOnFiles = ({ lines, known, dropped, unused }: Yield): readonly Said[] => [
  ...(unused.length > 0 ? [note('unused', { files: unused })] : []),
  ...(dropped > 0 ? [note('dropped', { count: dropped })] : []),
  note('skipped', { known, skipped: lines - known }),
];
