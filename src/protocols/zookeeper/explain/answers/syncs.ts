import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { toArray } from '../../../../engine/kernel/vector';
import { snapshotNow } from '../../model/data/database';
import { cutFiles, oldestCut } from '../../model/data/log-files';
import type { ServerContext, Stable, SyncMode } from '../../model/state';
import { syncFor } from '../../model/synchronization/leader';
import type { SyncChoice } from '../../model/synchronization/sync-choice';
import { type Zxid, zxidOf } from '../../model/zxid';
import type { Chance } from './chances';

/** How a new leader synchronizes a learner. */
export interface Sync {
  readonly id: ProcessId;
  /** Null: the learner has promised a newer epoch, and refuses this leader. */
  readonly mode: SyncMode | null;
  /** The mode if it connects only when the leader serves. By then the leader's last zxid has the new epoch. */
  readonly lateMode: SyncMode | null;
  readonly dropped: readonly Zxid[];
  /** Its log does not reach back to the zxid of TRUNC. */
  readonly exits: boolean;
}

// Both read a whole log, and every possible winner needs them for every learner.
const oldestCutOf = oncePer(oldestCut);
const zxidsOf = oncePer(({ history }: Stable): readonly Zxid[] => toArray(history).map(({ zxid }) => zxid));

/** For all other running servers. Those that have not voted for the leader join it afterwards. */
export function syncsAfter({ server, voters }: Chance, servers: readonly ServerContext[]): readonly Sync[] {
  const epoch =
    1 + Math.max(...servers.filter(({ self }) => voters.includes(self)).map(({ stable }) => stable.acceptedEpoch));
  const elected: ServerContext = { ...server, stable: { ...server.stable, snapshot: snapshotNow(server) } };
  const serving: ServerContext = { ...elected, lastProcessed: zxidOf(epoch, 0) };
  const kept = new Set(zxidsOf(server.stable));
  return servers
    .filter((each) => each !== server)
    .map((learner) => {
      const { self: id, stable, lastProcessed } = learner;
      if (stable.acceptedEpoch > epoch) return { id, mode: null, lateMode: null, dropped: [], exits: false };
      const reported = { lastZxid: lastProcessed, oldestCut: oldestCutOf(stable) };
      const late = syncFor(serving, reported);
      const choice = voters.includes(id) ? syncFor(elected, reported) : late;
      const truncates = choice.mode === 'TRUNC' && !learner.rulesOff.includes('truncate-divergent');
      const exits = truncates && cutFiles(stable, choice.zxid) === null;
      const erased = choice.mode === 'SNAP' || (truncates && !exits) ? erasedBy(choice, learner) : [];
      return { id, mode: choice.mode, lateMode: late.mode, dropped: erased.filter((zxid) => !kept.has(zxid)), exits };
    });
}

/** TRUNC cannot take a write out of a snapshot (ZOOKEEPER-1549). */
function erasedBy({ mode, zxid: cut }: SyncChoice, { stable }: ServerContext): readonly Zxid[] {
  const zxids = zxidsOf(stable);
  return mode === 'SNAP' ? zxids : zxids.slice(stable.snapshot.length).filter((zxid) => zxid > cut);
}
