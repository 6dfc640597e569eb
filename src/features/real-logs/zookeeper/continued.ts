import type { Cluster, Disk } from '../model/account';
import { distinct } from '../model/log';
import { rankAmong, scenarioOf } from '../model/renumber';

const largestId = 65_535;

export function continued(cluster: Cluster): string {
  const keepsIds = cluster.every(({ id }) => Number(id) <= largestId);
  const ids = cluster.map(({ id }, i) => (keepsIds ? Number(id) : i + 1));
  const idsOf = (isWanted: boolean): string => ids.filter((_, i) => cluster[i]?.isObserver === isWanted).join(', ');
  const disks = cluster.flatMap(({ disk }) => disk ?? []);
  const lines = cluster.flatMap(({ disk }, i) => (disk === null ? [] : `  S${ids[i]}: ${diskText(disk, disks)}`));
  const setup = [
    `servers: [${idsOf(false)}]`,
    `observers: [${idsOf(true)}]`,
    ...(lines.length > 0 ? ['disks:', ...lines] : []),
  ];
  return scenarioOf(
    cluster,
    ids.map((id) => `S${id}`),
    setup,
  );
}

/** One transaction stands for all those between the ends of two logs. */
function diskText({ epoch, position: [last, counter] }: Disk, disks: readonly Disk[]): string {
  const epochs = disks.flatMap((disk) => [disk.epoch, disk.position[0]]);
  const earlier = distinct(disks.map(({ position }) => position[0])).filter((each) => each > 0 && each <= last);
  const ranges = earlier
    .sort((a, b) => a - b)
    .flatMap((each) => {
      const counters = disks.flatMap(({ position }) => (position[0] === each ? position[1] : []));
      const [number, length] = [rankAmong(epochs, each), rankAmong(counters, each === last ? counter : Infinity)];
      return length === 0 ? [] : `${number}.1..${number}.${length}`;
    });
  return `{currentEpoch: ${rankAmong(epochs, Math.max(epoch, last))}, log: [${ranges.join(', ')}]}`;
}
