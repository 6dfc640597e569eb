import { isHoldBack } from '../../../engine/contract/crash-point';
import type { StepIndex } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { commandText } from '../../../engine/runs/command-text';
import type { CrashStart } from '../../../engine/runs/crash-points/start';
import { storyAfter } from '../../../engine/runs/crash-points/strike';
import { maxBranches } from '../../../engine/runs/limits';
import { currentBranch, currentTrace } from '../../../engine/runs/selectors';
import { instantOf, lastStep } from '../../../engine/runs/timeline';
import { finish } from '../../../engine/runs/work';
import { receiptOf } from '../../../engine/story/receipts';
import { withTrace } from '../branches/branches';
import type { Forked } from '../branches/fork';
import type { PlayedPoint, PlayerState, ReachedPoint } from '../contract';
import type { Store } from '../playback/transport';
import { beginTelling } from '../story/partly-told';
import { keptStart } from '../story/point-origin';
import { storyOfAct } from '../story/story-end';
import { longestLog } from './acting';
import { longestHistory, remembering } from './history';

/** With this many branches, a point replaces the one before it. So clicks never use up the branches, and links stay short. */
const manyBranches = 10;

/** Plays a point from its request on, as one step for Undo. */
export function showPoint({ get, set }: Store, reached: ReachedPoint, isChosen = false): boolean {
  const [state, { start, struck }] = [get(), reached];
  const trace = storyOfAct(state, finish(storyAfter(struck, start.entry)));
  const commands = toArray(trace.interventions, start.trace.interventions.length).flatMap(({ act, at }) =>
    isHoldBack(act) ? [] : { at, text: commandText(act, trace, state.entry) },
  );
  const name = commands.map(({ text }) => text).join('; ');
  const forked = forkAt(state, start, trace, `${name} (${struck.point.id})`);
  if (forked.branches.length > maxBranches) {
    state.tell({ kind: 'error', id: 'refused.tooManyBranches', values: { most: maxBranches } });
    return false;
  }
  const step = struck.askedAt;
  const goesBack = start.isReplay && keptStart(state)?.trace !== start.trace;
  const changes: Partial<PlayerState> = {
    ...forked,
    ...remembering(state, name),
    commandLog: [...state.commandLog, ...commands].slice(-longestLog),
    playedPoints: withPlayed(state, reached, trace, isChosen),
    playhead: instantOf(trace, step),
    step,
    seen: step,
    // The verbs of a selected process would hold the clock.
    selection: null,
    problem: null,
    notice: goesBack ? { kind: 'info', about: 'confirmation', id: 'commands.replayed', values: {} } : null,
  };
  set({ ...changes, partlyTold: beginTelling({ ...state, ...changes }) });
  get().play();
  return true;
}

function withPlayed(
  { playedPoints, entry }: PlayerState,
  { start, struck }: ReachedPoint,
  story: AnyTrace,
  isChosen: boolean,
): readonly PlayedPoint[] {
  const same = playedPoints.find(({ trace }) => trace === struck.trace);
  const played: PlayedPoint = {
    ...struck,
    start,
    endsAt: lastStep(story),
    fate: receiptOf(story, entry, struck.request).fate,
    isChosen,
    isFirst: !playedPoints.some((each) => each.isWatched && each.start.entry === entry),
    isWatched: same?.isWatched === true,
  };
  return [...playedPoints.filter((each) => each !== same), played].slice(-longestHistory);
}

function forkAt(state: PlayerState, start: CrashStart, trace: AnyTrace, name: string): Forked {
  const { branches, branch } = state;
  if (start.step >= lastStep(currentTrace(state))) return { branches: withTrace(branches, branch, trace), branch };
  const parent = { branch: ownerOf(state, start.step), step: start.step };
  const isSpare =
    branches.length >= manyBranches &&
    keptStart(state)?.trace === start.trace &&
    branches.every((each) => each.parent?.branch !== branch || each.parent.step <= start.step);
  if (!isSpare) {
    const id = Math.max(...branches.map((each) => each.id)) + 1;
    return { branches: [...branches, { id, name, trace, parent }], branch: id };
  }
  const changes = parent.branch === branch ? { trace } : { trace, name, parent };
  return { branches: branches.map((each) => (each.id === branch ? { ...each, ...changes } : each)), branch };
}

/** The oldest branch that has this step of the current one, so that the points of one start are siblings. */
function ownerOf({ branches, branch }: Forked, step: StepIndex): number {
  const { parent } = currentBranch({ branches, branch });
  const isInherited = parent !== null && parent.step >= step && branches.some(({ id }) => id === parent.branch);
  return isInherited ? ownerOf({ branches, branch: parent.branch }, step) : branch;
}
