import { isShipped } from '../kernel/code';
import type { StepIndex } from '../kernel/ids';
import type { Facts } from '../kernel/protocol';
import { at, toArray } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { endOf, instantOf, stepAt } from '../runs/timeline';
import { lengthOf, secondAt } from '../story/reading';
import type { Telling } from '../story/telling';
import type { KeyScene } from './key-scenes';
import type { NarratedPoint, QuickRun } from './narration';
import { withElectionAt, withHeadline, withShortElection } from './point-keys';

/** The whole run. That of the point ends with its fault. */
interface ToldTrace {
  readonly trace: AnyTrace;
  readonly telling: Telling;
}

/** From the request of a crash point to its outcome. */
const mostSeconds = 25;

/** The key scenes of a run with a crash point. Only the first point tells its whole election, and only if it has the time. */
export function pointStory(
  keys: readonly KeyScene[],
  played: NarratedPoint,
  run: ToldTrace,
  paced: (keys: readonly KeyScene[]) => QuickRun,
): readonly KeyScene[] {
  const { trace, askedAt, struckAt, endsAt, point, first } = played;
  const nextAct = at(run.trace.interventions, trace.interventions.length);
  const end = Math.min(endsAt + 1, nextAct?.step ?? Number.POSITIVE_INFINITY);
  const headline = point.headline && { id: point.headline.id, values: headlineValues(played) };
  const before = withAnnouncement(
    keys.filter(({ step }) => step < struckAt),
    played,
  );
  const after = withRestart(
    keys.filter(({ step }) => step >= end),
    played,
    run.trace,
  );
  const told = keys
    .filter(({ step }) => step >= struckAt && step < end)
    .map((key) => ({ ...(headline && key.step === struckAt ? withHeadline(key, headline) : key), isBrief: true }));
  if (point.victim !== undefined) return [...before, ...told, ...after];
  const own = withElection(told, played, run);
  const whole = [...before, ...own, ...after];
  const { electionPart, buttons } = played.start.entry.story;
  // Without a majority, or with a rule off, an election is no routine.
  if (electionPart === undefined || !buttons?.canSpareLeader?.(first) || !isShipped(trace.setup)) return whole;
  if (played.isFirst) {
    const clock = paced(whole).reading;
    const ending = after[0] === undefined ? lengthOf(clock) : secondAt(clock, after[0].at);
    if (ending - secondAt(clock, instantOf(trace, askedAt)) <= mostSeconds) return whole;
  }
  return [...before, ...withShortElection(own, electionPart).map((key) => ({ ...key, isRushed: true })), ...after];
}

/** Kill seems not to work if the request that it needs begins without a word. */
function withAnnouncement(keys: readonly KeyScene[], played: NarratedPoint): readonly KeyScene[] {
  const { isChosen, askedAt, start, world, victim } = played;
  const position = keys.findIndex(({ step }) => step === askedAt);
  const key = keys[position];
  if (isChosen || key === undefined) return keys;
  const values = { name: nameIn(world, victim), request: start.table.request };
  const says = {
    id: start.isReplay ? 'story.point.goesBack' : 'story.point.beginsFirst',
    values,
    isGeneral: true,
  } as const;
  return keys.with(position, {
    ...key,
    claim: { ...key.claim, says, because: key.claim.says },
    writtenBy: 'pointStory',
  });
}

function withRestart(keys: readonly KeyScene[], played: NarratedPoint, trace: AnyTrace): readonly KeyScene[] {
  const { point, world, victim } = played;
  if (point.restartHeadline === undefined) return keys;
  const says = { ...point.restartHeadline, values: { name: nameIn(world, victim) } };
  const step = restartStep(played, trace);
  return keys.map((key) => (key.step === step ? withHeadline(key, says) : key));
}

/** The step at which the victim restarts. Null if the user has done anything but start processes since the fault. */
function restartStep({ trace, victim }: NarratedPoint, past: AnyTrace): StepIndex | null {
  const later = toArray(past.interventions, trace.interventions.length);
  if (later.some(({ act }) => act.type !== 'start')) return null;
  return later.find(({ act }) => act.type === 'start' && act.process === victim)?.step ?? null;
}

function withElection(keys: readonly KeyScene[], { trace, start }: NarratedPoint, run: ToldTrace): readonly KeyScene[] {
  const { electionPart } = start.entry.story;
  if (electionPart === undefined || keys.some(({ claim }) => electionPart(claim) !== null)) return keys;
  const [timeout] = run.telling.lanes
    .flatMap(({ spans }) => toArray(spans))
    .filter((span) => span.at > endOf(trace) && span.place.role === 'looking')
    .sort((a, b) => a.at - b.at);
  return timeout ? withElectionAt(keys, { at: timeout.at, step: stepAt(run.trace, timeout.at) }) : keys;
}

function headlineValues(played: NarratedPoint): Facts {
  const { world, victim, start, point, trace } = played;
  const holders = world.processes.filter((each) => start.table.stateOf(each, played, null) === 'saved');
  const holder = holders.find(({ id }) => id !== victim)?.id ?? victim;
  return {
    name: nameIn(world, victim),
    holder: nameIn(world, holder),
    count: holders.length,
    ...point.headlineValues?.(trace),
  };
}
