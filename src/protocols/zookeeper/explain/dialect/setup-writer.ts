import { slice } from '../../../../engine/kernel/vector';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { writeRules, writeTiming } from '../../../shared/fields';
import { writeSettings } from '../../../shared/settings';
import { entriesOf } from '../../model/data/log-files';
import type { Transaction } from '../../model/messages';
import type { Stable, ZooKeeper } from '../../model/state';
import { counterOf, epochOf, type Zxid } from '../../model/zxid';
import type { ZxidRange } from './disk-reader';
import { settings } from './setup-reader';

type Data = Readonly<Record<string, unknown>>;

/** The front matter from which `readSetup` reads this setup. It leaves out default values. */
export function writeSetup(setup: Setup<ZooKeeper>): Data {
  const { config, processes, seed, start, timing, rulesOff } = setup;
  const disks = processes.flatMap(({ name, stable }) => (isEmpty(stable) ? [] : [[name, writeDisk(stable)]]));
  return {
    servers: countOrIds(config.voters, 1),
    ...(config.observers.length > 0
      ? { observers: countOrIds(config.observers, Math.max(0, ...config.voters) + 1) }
      : {}),
    start,
    seed,
    timing: writeTiming(timing),
    ...nonEmpty('config', writeConfig(setup)),
    ...nonEmpty('disks', Object.fromEntries(disks)),
    ...writeRules(rulesOff),
  };
}

const nonEmpty = (key: string, data: Data): Data => (Object.keys(data).length > 0 ? { [key]: data } : {});

const countOrIds = (ids: readonly number[], first: number): number | readonly number[] =>
  ids.every((id, i) => id === first + i) ? ids.length : ids;

function writeConfig(setup: Setup<ZooKeeper>): Data {
  const { config } = setup;
  const nameOf = (id: number): string => nameIn({ setup }, id);
  const weights = Object.entries(config.weights).map(([id, weight]) => [nameOf(Number(id)), weight]);
  return {
    ...writeSettings(settings, { ...config, variant: config.variant ?? 'zookeeper' }),
    ...(config.groups === null ? {} : { groups: config.groups.map((group) => group.map(nameOf)) }),
    ...nonEmpty('weights', Object.fromEntries(weights)),
  };
}

const isEmpty = ({ acceptedEpoch, currentEpoch, history }: Stable): boolean =>
  acceptedEpoch === 0 && currentEpoch === 0 && history.length === 0;

function writeDisk(stable: Stable): Data {
  const { acceptedEpoch, currentEpoch, history, snapshot, files } = stable;
  const zxids = (txns: Iterable<Transaction>) => writeZxids(Array.from(txns, ({ zxid }) => zxid));
  const contained = snapshot.length > 0 ? { snapshot: zxids(slice(history, 0, snapshot.length)) } : {};
  return { currentEpoch, acceptedEpoch, ...contained, log: zxids(entriesOf(stable, files)) };
}

/** Writes consecutive zxids as a range, such as `1.1..1.9`. */
export const writeZxids = (zxids: readonly Zxid[]): readonly string[] =>
  writeZxidRanges(zxids.map((zxid) => ({ first: zxid, last: zxid })));

/** The same for ranges. It joins those that touch. */
export function writeZxidRanges(ranges: readonly ZxidRange[]): readonly string[] {
  const runs: { first: Zxid; last: Zxid }[] = [];
  for (const { first, last } of ranges) {
    const run = runs[runs.length - 1];
    if (run !== undefined && first === run.last + 1 && epochOf(first) === epochOf(run.last)) run.last = last;
    else runs.push({ first, last });
  }
  return runs.map(({ first, last }) => (first === last ? short(first) : `${short(first)}..${short(last)}`));
}

const short = (zxid: Zxid): string => `${epochOf(zxid)}.${counterOf(zxid)}`;
