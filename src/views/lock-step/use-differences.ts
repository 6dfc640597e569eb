import { useMemo } from 'react';
import type { Sentence } from '../../kernel/describe';
import type { Instant } from '../../kernel/ids';
import { commandsAfter } from '../../player/command-text';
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
  type Two,
  twinsIn,
} from '../../player/differences';
import { areAkin, isAboutBoth } from '../../player/opening';
import type { Pair } from '../../player/pair';
import type { PlayerStore } from '../../player/player';
import { currentTrace } from '../../player/selectors';
import { beforeFirst, instantOf } from '../../player/timeline';
import { toldRun } from '../../player/told-run';
import { useRun } from '../../player/use-player';
import type { Cut } from '../../story/telling';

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
  readonly parting: Instant | null;
  /** When the second run obeys the rule that the first lacks. */
  readonly obeyed: Instant | undefined;
  /** What says more than the differences at this moment. */
  readonly verdict: Verdict | null;
  /** The acts that only one of the runs has had. */
  readonly acts: ReturnType<typeof ownActs>;
} {
  const [[first, second], crux] = [pair.runs, pair.crux?.at];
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
  const obeyed = useRun(second, ({ notes }) => notes[0]?.at);
  // A comparison that an author has made ends where its runs differ most, and that difference is its point.
  const hasVerdict = isComparable && (crux !== undefined || now.length === 0);
  // Before the missing rule, and until an act reaches run 2, the runs differ only in their timing.
  const isLagging = crux !== undefined && (acts[0].length > 0 || (here < crux && now.length > 0)) && lagsBehind(done);
  const verdict = hasVerdict ? verdictAt([here, there], alarm, { crux, obeyed, isLagging }) : null;
  return { now: isComparable ? now : null, networks, isOnlyFlights, parting, obeyed, verdict, acts };
}

export interface Verdict {
  readonly says: Sentence;
  /** Another moment that belongs to this one. `rule` shows each run at its own step with or without the rule. */
  readonly link: { readonly text: string; readonly to: Instant | 'rule' } | null;
}

/** What is known of two runs that differ only in a rule. */
interface AboutRule {
  readonly crux: Instant | undefined;
  /** When the second run gets to the step at which the first lacks the rule. A rule about the disk makes it later. */
  readonly obeyed: Instant | undefined;
  /** Whether the differences of this moment only come from that delay. */
  readonly isLagging: boolean;
}

export function verdictAt(instants: Two<Instant>, alarm: Alarm | null, rule: AboutRule): Verdict | null {
  const { crux, obeyed, isLagging } = rule;
  const now = instants[alarm?.side ?? 0] ?? 0;
  if (alarm === null || now < alarm.at) {
    if (instants[0] !== crux) return isLagging ? { says: { id: 'lock-step.lagging', values: {} }, link: null } : null;
    if (instants[1] === obeyed && obeyed > crux) return { says: { id: 'lock-step.apart', values: {} }, link: null };
    const isLater = obeyed !== undefined && obeyed > instants[1];
    return {
      says: { id: 'lock-step.atCrux', values: { isLater } },
      link: isLater ? { text: 'lock-step.obeyed', to: 'rule' } : null,
    };
  }
  // The claim of the alarm then stands above a later picture.
  const isPast = now > alarm.at;
  return {
    says: { id: 'lock-step.wrong', values: { number: alarm.side + 1, isPast } },
    link: isPast ? { text: 'lock-step.back', to: alarm.at } : null,
  };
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
