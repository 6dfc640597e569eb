import { useMemo } from 'react';
import type { Instant } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import { commandsAfter } from '../../../engine/runs/command-text';
import { areAkin, isAboutBoth } from '../../../engine/runs/opening';
import { currentTrace } from '../../../engine/runs/selectors';
import { beforeFirst, instantOf } from '../../../engine/runs/timeline';
import type { Moment, Two } from '../../../engine/runs/two-runs';
import type { Cut } from '../../../engine/story/telling';
import {
  type Alarm,
  type Difference,
  differencesAt,
  firstOwnAct,
  firstOwnAlarm,
  haveSameFlights,
  isSameNetwork,
  lagsBehind,
  networksAt,
  networksPartAt,
  ownActs,
  partedAt,
  twinsIn,
} from '../../../state/page/compare/differences';
import { momentsIn } from '../../../state/page/compare/lock-step';
import type { Pair } from '../../../state/page/compare/pair';
import type { PlayerStore } from '../../../state/player/contract';
import { toldRun } from '../../../state/player/story/told-run';
import { useRun } from '../../../state/player/use-player';

/**
 * How the two runs differ now, and when they part. Null if they never do. Runs of different protocols that answer a question
 * together differ everywhere, and so do different families. Then `now` is null.
 */
export function useDifferences(pair: Pair): {
  readonly now: readonly Difference[] | null;
  /** Which pairs of processes are cut off from each other in each run. */
  readonly networks: Two<Cut['pairs']>;
  /** Whether only the messages in flight differ. */
  readonly isOnlyFlights: boolean;
  /** Also null at the only key moment, because the button would lead nowhere. */
  readonly parting: Instant | null;
  /** Where the button leads, if the runs differ only in a rule. */
  readonly next: Moment | undefined;
  /** What says more than the differences at this moment. */
  readonly verdict: Verdict | null;
  /** The acts that only one of the runs has had. */
  readonly acts: ReturnType<typeof ownActs>;
} {
  const [[first, second], moments] = [pair.runs, momentsIn(pair)];
  const crux = moments.find(({ kind }) => kind === 'rule')?.at[0];
  const [ours, theirs] = [useRun(first, toldRun), useRun(second, toldRun)];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the lanes belong to the told runs
  const twins = useMemo(() => twinsIn([first.getState(), second.getState()]), [first, second, ours, theirs]);
  const isComparable = useRun(
    first,
    ({ entry, scenario }) => areAkin(entry, second.getState().entry) && !isAboutBoth(scenario),
  );
  const done = [useCommands(first), useCommands(second)] as const;
  const alarm = useMemo(() => firstOwnAlarm([ours.telling.scenes, theirs.telling.scenes]), [ours, theirs]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the acts belong to the told runs
  const parting = useMemo(() => {
    const cuts = [ours.telling.cuts, theirs.telling.cuts] as const;
    const instants = [partedAt(twins)[0], networksPartAt(cuts), firstOwnAct(done), alarm?.at];
    const [earliest = null] = instants.filter((each) => each != null).sort((a, b) => a - b);
    return isComparable ? earliest : null;
  }, [twins, ours, theirs, isComparable]);
  const [here, there] = [useStepInstant(first), useStepInstant(second)];
  const now = useMemo(() => differencesAt(twins, [here, there]), [twins, here, there]);
  const networks = networksAt([ours.telling.cuts, theirs.telling.cuts], [here, there]);
  const acts = isComparable ? ownActs(done, [here, there]) : ([[], []] as const);
  const isOnlyFlights =
    now.length === 0 &&
    isSameNetwork(networks) &&
    !haveSameFlights([ours.telling.flights, theirs.telling.flights], [here, there]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the acts belong to the told runs
  const lags = useMemo(() => lagsBehind(done), [ours, theirs]);
  // A comparison that an author has made ends where its runs differ most, and that difference is its point.
  const hasVerdict = isComparable && (moments.length > 0 || now.length === 0);
  // Before the missing rule, and until an act reaches run 2, the runs differ only in their timing.
  const isLagging = crux !== undefined && (acts[0].length > 0 || (here < crux && now.length > 0)) && lags;
  // The second run need not have a step at the instant of a moment.
  const paused = useRun(second, ({ playhead }) => moments.find(({ at }) => at[1] === playhead)?.at[1]);
  const isApart = useRun(second, ({ playhead, isPlaying }) => !isPlaying && playhead !== first.getState().playhead);
  const shown = [here, paused ?? there] as const;
  const verdict = hasVerdict ? verdictAt(shown, alarm, moments, isLagging, isApart) : null;
  const next = nextMoment(shown, moments);
  const isThere = next !== undefined && isAt(shown, next);
  return {
    now: isComparable ? now : null,
    networks,
    isOnlyFlights,
    parting: isThere ? null : parting,
    next,
    verdict,
    acts,
  };
}

export interface Verdict {
  readonly says: Sentence;
  /** The alarm, if it is in the past. Its claim then stands above a later picture. */
  readonly back: Instant | null;
}

const isAt = ([here, there]: Two<Instant>, { at }: Moment): boolean => here === at[0] && there === at[1];

/** The moment after those that the runs have shown. After the last, the first. */
export const nextMoment = ([here, there]: Two<Instant>, moments: readonly Moment[]): Moment | undefined =>
  moments[moments.findLastIndex(({ at }) => at[0] < here || (at[0] === here && at[1] <= there)) + 1] ?? moments[0];

/** `isLagging`: the differences of this instant only come from the delay that a rule causes. `isApart`: each run has its own playhead. */
export function verdictAt(
  instants: Two<Instant>,
  alarm: Alarm | null,
  moments: readonly Moment[],
  isLagging: boolean,
  isApart = false,
): Verdict | null {
  const say = (id: string, values = {}, back: Instant | null = null): Verdict => ({
    says: { id: `lock-step.${id}`, values },
    back,
  });
  const now = instants[alarm?.side ?? 0] ?? 0;
  const harm = moments.at(-1)?.at;
  if (alarm?.side === 0 && harm && now >= alarm.at && isApart && instants[1] > harm[1]) return say('waits');
  if (alarm !== null && now >= alarm.at)
    return say('wrong', { number: alarm.side + 1, isPast: now > alarm.at }, now > alarm.at ? alarm.at : null);
  const moment = moments.find(({ kind, at }) => kind !== 'harm' && at[0] === instants[0]);
  const isLater = moment !== undefined && moment.at[1] > moment.at[0];
  if (moment?.kind === 'rule') return isLater && isAt(instants, moment) ? say('apart') : say('atCrux', { isLater });
  if (moment !== undefined && isAt(instants, moment)) return say('atCrash', { isLater });
  return isLagging ? say('lagging') : null;
}

function useCommands(run: PlayerStore): ReturnType<typeof commandsAfter> {
  const acts = useRun(run, (state) => currentTrace(state).interventions);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the commands belong to the acts
  return useMemo(() => {
    const trace = currentTrace(run.getState());
    // An act right after another step happens a microsecond later than it was asked for.
    return commandsAfter(trace, beforeFirst, run.getState().entry).map((done) => ({
      ...done,
      at: instantOf(trace, done.step),
    }));
  }, [run, acts]);
}

const useStepInstant = (run: PlayerStore): Instant =>
  useRun(run, (state) => instantOf(currentTrace(state), state.step));
