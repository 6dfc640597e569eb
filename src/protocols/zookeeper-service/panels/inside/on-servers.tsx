import type { Trace } from '../../../../engine/kernel/trace';
import type { Sheet, SheetMoment } from '../../../../ui/panels/sheet';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { ensemblePast, ensembleWorld } from '../../explain/story/ensemble-past';
import type { Service } from '../../model/state';

/** A sheet of ZooKeeper without clients, for a run with clients. */
export const onServers = ({ Drawing, ...sheet }: Sheet<ZooKeeper>): Sheet<Service> => ({
  ...sheet,
  // biome-ignore lint/correctness/noComponentHookFactories: made once, when its code loads
  Drawing: (props) => <Drawing {...props} {...ensembleMoment(props)} />,
});

/** Read earlier worlds of its trace with `worldAt`. The cache of `worldOf` would replay its steps, which are only translations. */
export function ensembleMoment({
  trace,
  step,
  world,
  before,
  now,
  chosen,
}: SheetMoment<Service>): SheetMoment<ZooKeeper> {
  const servers = ensembleWorld(world);
  return {
    trace: ensemblePast(trace) as Trace<ZooKeeper>,
    step,
    world: servers,
    before: before && ensembleWorld(before),
    now,
    chosen: servers.processes.some(({ id }) => id === chosen) ? chosen : null,
  };
}
