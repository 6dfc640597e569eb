import { groupBy } from '../../../engine/kernel/group-by';
import type { Sentence } from '../../../engine/kernel/sentence';
import { type Account, type Finding, known, type Moment, membersIn, nameIn, type Reign, type Said } from './account';
import type { Clock } from './clocks';
import { logLimits } from './limits';
import { distinct, type Log, linesOf } from './log';
import { type Repeat, type Rollback, repeatsIn, rollbacksIn } from './rollbacks';
import { sayerOf } from './sentences';
import type { Fact, System } from './system';

/** What a report says about a history that goes back. */
export interface WentBack {
  /** Where confirmed writes can be missing. */
  readonly findings: readonly Finding[];
  /** The other servers that went back, and an order of the leaders that clocks can explain too. */
  readonly headlines: readonly Said[];
  readonly moments: readonly Moment[];
}

interface Telling {
  readonly account: Account;
  readonly say: ReturnType<typeof sayerOf>;
  readonly lesson: string;
}

export function wentBackIn(
  account: Account,
  log: Log<Fact>,
  clocks: ReadonlyMap<string, Clock>,
  system: System,
): WentBack {
  const { marks, reigns } = account;
  const telling = { account, say: sayerOf(system.catalogue), lesson: system.rollbackLesson };
  const rollbacks = rollbacksIn(marks, reigns, log);
  // These say why there is a second history.
  const isExplained = account.findings.some(({ kind }) => kind === 'forced-cluster' || kind === 'wrong-id');
  const repeats = new Map((isExplained ? [] : repeatsIn(reigns, marks, log, clocks)).map((each) => [each.reign, each]));
  const byLeader = groupBy(reigns, ({ id, epoch }) => `${id} ${epoch}`);
  const byReign = groupBy(rollbacks, ({ joined }) => {
    const same = byLeader.get(`${joined?.leader} ${joined?.epoch}`) ?? [];
    return same.findLast(({ from }) => from <= (joined?.event.at ?? 0) + joinMs) ?? same[0];
  });
  const episodes = distinct([...byReign.keys(), ...repeats.keys()]).map((reign) => {
    const [own = [], repeat] = [byReign.get(reign), reign && repeats.get(reign)];
    return { own, repeat, finding: findingOf(own, reign, repeat, telling) };
  });
  const grave = episodes.flatMap(({ finding }) => finding ?? []).sort((a, b) => a.at - b.at);
  const findings = [...groupBy(grave, ({ says }) => says.id).values()].flatMap((same) => merged(same, account));
  const named = new Set([
    ...findings.flatMap(({ id, others = [] }) => [id, ...others]),
    ...account.findings.flatMap(({ kind, id }) => (kind === 'lost-data' ? id : [])),
  ]);
  const latest = new Map(rollbacks.map((each) => [idOf(each), each]));
  const doubt = findings.length === 0 ? episodes.find(({ repeat }) => repeat)?.repeat : undefined;
  return {
    findings,
    headlines: [
      ...(doubt ? [doubtOf(doubt, telling)] : []),
      ...[...latest].flatMap(([id, each]) =>
        named.has(id) ? [] : saidOf(each, each.joined ? 'caughtUp' : 'behind', telling),
      ),
    ],
    moments: rollbacks.map((each) => ({
      at: each.start.event.at,
      id: idOf(each),
      said: saidOf(each, 'story', telling),
    })),
  };
}

/** A follower can log its part before the leader serves. */
const joinMs = 5000;

const idOf = ({ start }: Rollback): string => start.event.by;
const linesIn = ({ start, former }: Rollback): readonly number[] => [...former.lines, ...linesOf(start.event)];

/** `own` are the servers that went back and then joined this reign, or none. */
function findingOf(
  own: readonly Rollback[],
  reign: Reign | undefined,
  repeat: Repeat | undefined,
  { account, say, lesson }: Telling,
): Finding | null {
  const supporters = own.filter(({ joined }) => joined?.how === 'supports');
  const voters = membersIn(account, reign?.from).filter(({ isObserver }) => !isObserver);
  const early = new Set(own.filter(({ start }) => start.event.at <= (reign?.from ?? Infinity)).map(idOf));
  const hasOlderLeader = own.some(
    ({ joined, former }) => joined?.leader && joined.epoch < former.epoch + Number(joined.how === 'supports'),
  );
  const hasRival = (): boolean =>
    own.some(({ former }) => former.epoch === reign?.epoch) &&
    account.reigns.some(({ id, epoch }) => epoch === reign?.epoch && id !== reign.id);
  const isWhole =
    repeat?.isCertain || hasOlderLeader || hasRival() || (voters.length > 1 && voters.every(({ id }) => early.has(id)));
  if (!isWhole && supporters.length === 0) return null;
  const told = isWhole ? own : supporters;
  const [first] = told;
  const variant = !first ? 'leader' : first.isOtherCluster ? 'other' : isWhole ? 'cluster' : 'support';
  const [id = null, ...others] = distinct(told.map(idOf));
  const values = {
    leader: nameIn(account, reign?.id ?? first?.joined?.leader ?? ''),
    former: first?.former.epoch ?? repeat?.earlier.epoch ?? 0,
    epoch: first?.start.epoch ?? reign?.epoch ?? 0,
    name: nameIn(account, id ?? ''),
  };
  const [earlier = [], later = []] = [repeat?.earlier, reign].map((each) => each?.proof.lines.slice(0, 1));
  const lines = [...told.slice(0, 1).flatMap(linesIn), ...later, ...earlier, ...told.flatMap(linesIn)];
  return {
    kind: 'went-back',
    id,
    others,
    at: reign?.from ?? own.at(-1)?.start.event.at ?? 0,
    says: say(`went-back.${variant === 'leader' ? 'cluster' : variant}`, values),
    because: say(`went-back.${variant}.because`, values),
    advice: say('went-back.advice'),
    lesson,
    proof: known(distinct(lines).slice(0, logLimits.proof)),
  };
}

/** The first tells what happened, and names the servers of all. The history has each of them. */
function merged([first, ...rest]: readonly Finding[], account: Account): readonly Finding[] {
  if (first === undefined) return [];
  const ids = distinct([first, ...rest].flatMap(({ id, others = [] }) => (id === null ? [] : [id, ...others])));
  const names = ids.map((id) => nameIn(account, id));
  const withNames = (sentence: Sentence): Sentence => ({ ...sentence, values: { ...sentence.values, names } });
  const [id = null, ...others] = ids;
  return [{ ...first, id, others, says: withNames(first.says), because: first.because && withNames(first.because) }];
}

function saidOf(rollback: Rollback, reason: string, { account, say }: Telling): Said {
  const { start, former, joined, isOtherCluster } = rollback;
  const values = { name: nameIn(account, idOf(rollback)), former: former.epoch, epoch: start.epoch };
  return {
    kind: 'rollback',
    says: say(isOtherCluster ? 'rollback.other' : 'rollback', values),
    because: say(`rollback.${reason}`),
    proof: known([...linesIn(rollback), ...(reason === 'caughtUp' ? linesOf(joined?.event) : [])]),
  };
}

function doubtOf({ reign, earlier }: Repeat, { account, say }: Telling): Said {
  const values = { leader: nameIn(account, reign.id), epoch: reign.epoch, former: earlier.epoch };
  return {
    kind: 'disorder',
    says: say('rollback.disorder', values),
    because: say('rollback.disorder.because'),
    proof: known([earlier, reign].flatMap(({ proof }) => proof.lines.slice(0, 1))),
  };
}
