import { worldAt } from '../../../engine/kernel/run';
import type { Sentence } from '../../../engine/kernel/sentence';
import { last } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { otherSide } from '../../../engine/runs/two-runs';
import type { PlayerState } from '../../player/contract';
import type { Offer, Pair, Remark } from './pair';

/** A repeated act hits the same name. This says so if that process leads in only one run. Call it before the act is repeated. */
export function otherRole(runs: Pair['runs'], { to, text }: Offer): Remark | null {
  const act = last(currentTrace(runs[otherSide(to)].getState()).interventions);
  const words = text.toLowerCase().split(/\s+/);
  const [hit, alsoHit] = [otherSide(to), to].flatMap((side) => {
    const state = runs[side].getState();
    const trace = currentTrace(state);
    const done = side === to ? undefined : act;
    const world = done ? worldAt(trace, done.step - 1) : worldAtPlayhead(state);
    const { buttons } = state.entry.story;
    const leader = buttons?.leader(world) ?? null;
    if (buttons === undefined || leader === null) return [];
    const name = nameIn(world, leader);
    return words.includes(name.toLowerCase()) ? { name, role: buttons.role(world), number: side + 1 } : [];
  });
  if (hit === undefined || alsoHit !== undefined || act === undefined) return null;
  return { side: otherSide(to), act, says: { id: 'lock-step.otherRole', values: hit } };
}

/** A remark shows from its act on, as long as that is the last one of its run. */
export const shownRemark = (remark: Remark | null | undefined, state: PlayerState): Sentence | null =>
  remark && last(currentTrace(state).interventions) === remark.act && state.step >= remark.act.step
    ? remark.says
    : null;
