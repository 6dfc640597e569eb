import { worldAt } from '../../../engine/kernel/run';
import { last } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import type { Notice } from '../../../engine/runs/notice';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { otherSide } from '../../../engine/runs/two-runs';
import type { Offer, Pair } from './pair';

/** A repeated act hits the same name. This says so if that process leads in only one run. Call it before the act is repeated. */
export function otherRoleNotice(runs: Pair['runs'], { to, text }: Offer): Notice | null {
  const words = text.toLowerCase().split(/\s+/);
  const [hit, alsoHit] = [otherSide(to), to].flatMap((side) => {
    const state = runs[side].getState();
    const trace = currentTrace(state);
    const done = side === to ? undefined : last(trace.interventions);
    const world = done ? worldAt(trace, done.step - 1) : worldAtPlayhead(state);
    const { buttons } = state.entry.story;
    const leader = buttons?.leader(world) ?? null;
    if (buttons === undefined || leader === null) return [];
    const name = nameIn(world, leader);
    return words.includes(name.toLowerCase()) ? { name, role: buttons.role(world), number: side + 1 } : [];
  });
  return hit !== undefined && alsoHit === undefined ? { kind: 'info', id: 'lock-step.otherRole', values: hit } : null;
}
