import { stepIndex } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import { perform } from '../../../../engine/scenario/play';
import { readScript } from '../../../../engine/scenario/read-script';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { serviceEntry } from '../../entries';
import type { Service } from '../../model/state';

/** The moment after each step that these commands cause in a settled cluster. */
export function momentsOf(cluster: string, commands: string): readonly SheetMoment<Service>[] {
  const read = readScript({ file: '', text: `---\n${cluster}\n---\nrun settled\n${commands}` }, [serviceEntry]);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { trace, scenes } = perform(read.script);
  const from = (scenes[0]?.after ?? 1) - 1;
  const worlds = Array.from({ length: trace.steps.length - from }, (_, i) => worldAt(trace, from + i));
  return worlds
    .map((world, i) => ({
      trace,
      step: stepIndex(from + i),
      world,
      before: worlds[i - 1] ?? null,
      now: world.now,
      chosen: null,
    }))
    .slice(1);
}
