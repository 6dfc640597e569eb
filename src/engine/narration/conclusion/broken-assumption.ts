import { breaksAssumptions } from '../../kernel/act';
import { diskWithout } from '../../kernel/losses';
import { worldAt } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { toArray } from '../../kernel/vector';
import { nameIn, processOf } from '../../kernel/world';
import { type Ending, say } from './ending';

/**
 * The newest act up to a step that has taken a run outside its protocol's assumptions, and what follows from that. Empty if there
 * is none, or if those acts have found nothing to erase.
 */
export function brokenAssumption({ past, entry }: Ending, lastStep = Number.POSITIVE_INFINITY): readonly Sentence[] {
  for (const { act, step } of toArray(past.interventions).reverse()) {
    if (step > lastStep || !breaksAssumptions(act) || !('process' in act)) continue;
    const name = nameIn(past, act.process);
    if (act.type === 'start') return [say('forced', { name, count: act.voters?.length ?? 0 }), say('noGuarantee')];
    const world = worldAt(past, step - 1);
    const process = processOf(world, act.process);
    if (process === undefined || entry.story.place(process, world).isDiskless) continue;
    if (act.type !== 'forget') return [say('wiped', { name }), say('noGuarantee')];
    if (diskWithout(past.protocol, process.disk.stable, { what: act.what }) !== process.disk.stable)
      return [say('forgot', { name, what: act.what, count: act.count ?? 1 }), say('noGuarantee')];
  }
  return [];
}
