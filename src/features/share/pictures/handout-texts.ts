import type { Translate } from '../../../engine/i18n/translator';
import type { Sentence } from '../../../engine/kernel/describe';
import { at, last } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import { protocolNameIn } from '../../../engine/story/protocol-name';
import type { Scene } from '../../../engine/story/telling';
import type { Whereabouts } from '../../../state/page/contract';
import { originOf } from '../../../state/page/way-back';
import { sharedSteps } from '../../../state/player/branches/branches';
import type { PlayerState } from '../../../state/player/contract';
import { actsAfter } from '../../../state/player/story/own-acts';
import { sceneAt, toldRun } from '../../../state/player/story/told-run';
import { isLocal } from '../../../ui/files/is-local';

/** Leaves out notes such as “Now it is your turn: kill the leader.” Nobody can do that on paper. */
export const onPaper = <T extends Pick<PlayerState, 'notes'>>(state: T): T => ({
  ...state,
  notes: state.notes.filter(({ text }) => !/\byour turn\b/i.test(text.en ?? '')),
});

/** Another branch of a run, and how it ends. */
export interface OtherBranch {
  readonly title: string;
  readonly trace: AnyTrace;
  readonly entry: PlayerState['entry'];
  readonly run: ReturnType<typeof toldRun>;
  /** The handout tells what happens after this step. The end alone would seem to follow from the title. */
  readonly after: number;
  readonly end: Scene;
}

/** More would make a book of a handout. */
const mostBranches = 6;

/** The newest other branches of a run, each named after its first act. The original run is told from where the current branch leaves it. */
export function otherBranches(state: PlayerState, t: Translate): readonly OtherBranch[] {
  const others = state.branches.filter(({ id }) => id !== state.branch).slice(-mostBranches);
  return others.flatMap(({ id, parent, trace }) => {
    const branch = { ...state, branch: id };
    const run = toldRun(branch);
    const end = last(run.telling.scenes);
    const [first] = parent === null ? [] : actsAfter(branch, parent.step);
    const title = first === undefined ? t('branches.first') : t(first.says);
    const shared = at(run.telling.scenes, sceneAt(run, sharedSteps(state)))?.step ?? 0;
    return end === undefined ? [] : [{ title, trace, run, entry: state.entry, after: first?.step ?? shared - 1, end }];
  });
}

/** The runs that belong to the same answer of the checker, each from its first note to its last command. */
export function sequelsOf(where: Whereabouts): readonly OtherBranch[] {
  return (originOf(where)?.sequels ?? []).flatMap((state) => {
    const { title, entry, notes, scriptEnd } = state;
    const run = toldRun(state);
    const end = at(run.telling.scenes, sceneAt(run, scriptEnd));
    return end ? [{ title, trace: currentTrace(state), run, entry, after: (notes[0]?.step ?? 0) - 1, end }] : [];
  });
}

/** The run beside this one, told from its opening. Empty if it is a branch of this one, because those are told anyway. */
export function runBeside(state: PlayerState, other: PlayerState | undefined, t: Translate): readonly OtherBranch[] {
  if (other === undefined) return [];
  const [trace, run, { entry }] = [currentTrace(other), toldRun(other), other];
  const end = last(run.telling.scenes);
  if (end === undefined || state.branches.some((branch) => last(branch.trace.steps) === last(trace.steps))) return [];
  const title = t('export.handout.variant', { name: protocolNameIn(entry, trace, t).name, variant: other.title });
  return [{ title, trace, run, entry, after: run.opening?.step ?? -1, end }];
}

/** A short address for paper, and the act of the user that it does not contain. */
export interface TypedLink {
  readonly address: string;
  readonly before: Sentence | null;
}

/**
 * The address of a shipped scenario at the moment before the user first acted. Nobody types a link that contains a whole run.
 * Null if only this computer could open it.
 */
export function typedLink(state: PlayerState, page: string): TypedLink | null {
  if (isLocal(page)) return null;
  const [own] = actsAfter(state, sharedSteps(state));
  const address = `${page}#scenario=${encodeURIComponent(state.scenario.id)}`;
  return own === undefined ? { address, before: null } : { address: `${address}&step=${own.step}`, before: own.says };
}
