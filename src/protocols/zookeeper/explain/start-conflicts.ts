import type { Impossibility } from '../../../engine/contract/answers';
import { at, lowerBound } from '../../../engine/kernel/vector';
import type { ProcessSetup, Setup } from '../../../engine/kernel/world';
import { isQuorum } from '../model/quorum-verifier';
import type { Stable, ZooKeeper } from '../model/state';
import { epochOf, noZxid, type Zxid } from '../model/zxid';
import { say } from './answers/say';
import { beforeRun, endOf } from './story/first-disks';

/** What a disk proves about an epoch. */
interface Begun {
  readonly server: ProcessSetup<ZooKeeper>;
  readonly epoch: number;
  /** The last write that the leader of the epoch had inherited. */
  readonly base: Zxid;
  /** The leader has written, so it had committed all that it inherited. */
  readonly hasServed: boolean;
}

/** The epochs on the disks must fit their logs. Otherwise the next leader can drop a committed write, or use an epoch again. */
export function startConflicts(setup: Setup<ZooKeeper>): readonly Impossibility[] {
  const begun = setup.processes.flatMap(epochsOn);
  const reason =
    unpromised(setup) ??
    (setup.config.syncRule === '3.4'
      ? null
      : (otherBase(setup, begun) ?? leftBehind(setup, begun) ?? unwinnable(setup, begun)));
  return reason === null ? [] : [{ reason, cells: [] }];
}

type Reason = Impossibility['reason'] | null;

/** The last write of a log that is older than an epoch. */
const baseOf = ({ history }: Stable, epoch: number): Zxid =>
  at(history, lowerBound(history, ({ zxid }) => epochOf(zxid) >= epoch) - 1)?.zxid ?? noZxid;

const isNoBetter = (disk: Stable, epoch: number, zxid: Zxid): boolean =>
  (disk.currentEpoch - epoch || endOf(disk) - zxid) <= 0;

function epochsOn(server: ProcessSetup<ZooKeeper>): readonly Begun[] {
  const found: Begun[] = [];
  for (let epoch: number = server.stable.currentEpoch; epoch > 0;) {
    const base = baseOf(server.stable, epoch);
    found.push({ server, epoch, base, hasServed: base !== endOf(server.stable) });
    epoch = epochOf(base);
  }
  return found;
}

const isQuorumWith = (setup: Setup<ZooKeeper>, fits: (disk: Stable) => boolean): boolean =>
  isQuorum(
    setup.config,
    beforeRun(setup)
      .idsWith(fits)
      .filter((id) => setup.config.voters.includes(id)),
  );

/** An epoch begins only after a quorum has accepted it. */
function unpromised(setup: Setup<ZooKeeper>): Reason {
  const { won } = beforeRun(setup);
  return won !== null && isQuorumWith(setup, ({ acceptedEpoch }) => acceptedEpoch < won.era)
    ? say('wonAgain', { name: won.witness.name, epoch: won.era })
    : null;
}

/** A server takes the history of a leader before its epoch. That history stays for good once the leader has served. */
function otherBase(setup: Setup<ZooKeeper>, begun: readonly Begun[]): Reason {
  for (const { server, epoch, base, hasServed } of begun) {
    const other = setup.processes.find(
      ({ stable }) =>
        (hasServed ? stable.currentEpoch >= epoch : stable.currentEpoch === epoch) && baseOf(stable, epoch) !== base,
    );
    if (other) return say('otherBase', { name: server.name, epoch, other: other.name });
  }
  return null;
}

/** A leader writes only once a quorum has its history. So the servers that have stayed behind cannot elect another history. */
function leftBehind(setup: Setup<ZooKeeper>, begun: readonly Begun[]): Reason {
  for (const { server, epoch, base } of begun.filter(({ hasServed }) => hasServed)) {
    const other = setup.processes.find(
      ({ stable }) =>
        stable.currentEpoch < epoch &&
        endOf(stable) !== base &&
        isQuorumWith(setup, (disk) => isNoBetter(disk, stable.currentEpoch, endOf(stable))),
    );
    if (other) return say('leftBehind', { name: server.name, epoch, other: other.name });
  }
  return null;
}

/**
 * A leader needs a quorum without a better vote than its own. A server that has not reached its epoch still has the vote that it
 * had then. The leader can have raised its own vote in earlier epochs without a write, so those are tried first.
 */
function unwinnable(setup: Setup<ZooKeeper>, begun: readonly Begun[]): Reason {
  const epochs = [...new Set([1, ...begun.flatMap(({ epoch }) => [epoch, epoch + 1])])].toSorted((a, b) => a - b);
  const failed = begun.find(({ server, epoch, base }) => {
    if (epoch !== server.stable.currentEpoch) return false;
    let own: number = epochOf(base);
    for (const next of epochs.filter((each) => each > own && each <= epoch)) {
      const isFree = next === epoch || begun.every((each) => each.epoch !== next || each.base === base);
      const couldVote = (disk: Stable): boolean => disk.currentEpoch >= next || isNoBetter(disk, own, base);
      if (isFree && isQuorumWith(setup, couldVote)) own = next;
    }
    return own !== epoch;
  });
  return failed ? say('unwinnable', { name: failed.server.name, epoch: failed.epoch }) : null;
}
