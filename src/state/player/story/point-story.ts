import { isShipped } from '../../../engine/kernel/code';
import type { Facts } from '../../../engine/kernel/protocol';
import { at, toArray } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf, instantOf, stepAt } from '../../../engine/runs/timeline';
import type { KeyScene } from '../../../engine/story/key-scenes';
import { withElectionAt, withHeadline, withShortElection } from '../../../engine/story/point-keys';
import { lengthOf, type Scale, secondAt } from '../../../engine/story/reading';
import type { PlayedPoint, PlayerState } from '../contract';
import { playedPoint } from './played-point';
import { toldRun } from './told-run';

/** From the request of a crash point to its outcome. */
const mostSeconds = 25;

/** The key scenes of a run with a crash point. Only the first point tells its whole election, and only if it has the time. */
export function pointStory(
  keys: readonly KeyScene[],
  state: PlayerState,
  clockOf: (keys: readonly KeyScene[]) => Scale,
): readonly KeyScene[] {
  const played = playedPoint(state);
  if (played === null) return keys;
  const { trace, askedAt, struckAt, endsAt, point, first } = played;
  const nextAct = at(currentTrace(state).interventions, trace.interventions.length);
  const end = Math.min(endsAt + 1, nextAct?.step ?? Number.POSITIVE_INFINITY);
  const headline = point.headline && { id: point.headline.id, values: headlineValues(played) };
  const before = withAnnouncement(
    keys.filter(({ step }) => step < struckAt),
    played,
  );
  const after = keys.filter(({ step }) => step >= end);
  const told = keys
    .filter(({ step }) => step >= struckAt && step < end)
    .map((key) => ({ ...(headline && key.step === struckAt ? withHeadline(key, headline) : key), isBrief: true }));
  const own = withElection(told, played, state);
  const whole = [...before, ...own, ...after];
  const { electionPart, buttons } = state.entry.story;
  // Without a majority, or with a rule off, an election is no routine.
  if (electionPart === undefined || !buttons?.canSpareLeader?.(first) || !isShipped(trace.setup)) return whole;
  if (played.isFirst) {
    const clock = clockOf(whole);
    const ending = after[0] === undefined ? lengthOf(clock) : secondAt(clock, after[0].at);
    if (ending - secondAt(clock, instantOf(trace, askedAt)) <= mostSeconds) return whole;
  }
  return [...before, ...withShortElection(own, electionPart).map((key) => ({ ...key, isRushed: true })), ...after];
}

/** Kill seems not to work if the request that it needs begins without a word. */
function withAnnouncement(keys: readonly KeyScene[], played: PlayedPoint): readonly KeyScene[] {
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
  return keys.with(position, { ...key, claim: { ...key.claim, says, because: key.claim.says } });
}

function withElection(keys: readonly KeyScene[], { trace }: PlayedPoint, state: PlayerState): readonly KeyScene[] {
  const { electionPart } = state.entry.story;
  if (electionPart === undefined || keys.some(({ claim }) => electionPart(claim) !== null)) return keys;
  const [timeout] = toldRun(state)
    .telling.lanes.flatMap(({ spans }) => toArray(spans))
    .filter((span) => span.at > endOf(trace) && span.place.role === 'looking')
    .sort((a, b) => a.at - b.at);
  return timeout ? withElectionAt(keys, { at: timeout.at, step: stepAt(currentTrace(state), timeout.at) }) : keys;
}

function headlineValues(played: PlayedPoint): Facts {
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
