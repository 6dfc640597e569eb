import { processId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { slice, toArray } from '../../../../engine/kernel/vector';
import { processOf } from '../../../../engine/kernel/world';
import { contextOf, logOf, placeOf, type Server } from '../../explain/ensemble';
import { lastSyncMode } from '../../explain/leaderships';
import { findNode, nodeCount, nodes } from '../../model/data/data-tree';
import { diskFiles } from '../../model/data/log-files';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { hexZxid, parseZxid, type Zxid } from '../../model/zxid';
import type { Run } from './ensemble';
import type { RecordedState, RecordedStates } from './recording';

/** The state of every server, as in the recordings. */
export const statesOf = (run: Run): RecordedStates =>
  Object.fromEntries(run.head.world.processes.map((server) => [server.id, stateOf(server)]));

function stateOf(server: Server): RecordedState {
  if (server.status === 'down' || server.status === 'dead') return { mode: 'down' };
  const { currentEpoch, acceptedEpoch } = server.disk.stable;
  const context = contextOf(server);
  const mode = modeOf(server);
  if (context === null || mode === 'looking/none') return { mode, currentEpoch, acceptedEpoch };
  return { mode, zxid: hexZxid(context.lastProcessed), nodes: nodesShown(context), currentEpoch, acceptedEpoch };
}

// ZooKeeper counts the root twice, because its table contains `/` and the empty path.
const nodesShown = ({ tree }: ServerContext): number => nodeCount(tree) + 1;

/** The mode that `srvr` shows. A server has one only in broadcast. */
function modeOf(server: Server): string {
  const place = placeOf(server);
  if (place?.phase !== 'broadcast') return 'looking/none';
  return { LEADING: 'leader', FOLLOWING: 'follower', OBSERVING: 'observer', LOOKING: 'looking/none' }[place.state];
}

/** The leader in broadcast. If there are several, the newest epoch wins. */
export function leaderOf(run: Run): number | null {
  const leaders = run.head.world.processes.filter((server) => server.status === 'up' && modeOf(server) === 'leader');
  const newest = Math.max(0, ...leaders.map((server) => contextOf(server)?.stable.currentEpoch ?? 0));
  return leaders.find((server) => contextOf(server)?.stable.currentEpoch === newest)?.id ?? null;
}

export const modeOfServer = (run: Run, sid: number): string => statesOf(run)[sid]?.mode ?? 'none';

/** How the leader last synchronized a server. */
export const syncModeOf = (run: Run, sid: number): string | null => lastSyncMode(run, processId(sid));

export function hasZnode(run: Run, sid: number, path: string): boolean {
  const context = contextOf(processOf(run.head.world, processId(sid)));
  return context !== null && findNode(context.tree, path) !== null;
}

/** The children of `/` on one server. */
export function topLevel(run: Run, sid: number): readonly string[] {
  const context = contextOf(processOf(run.head.world, processId(sid)));
  const paths = context === null ? [] : [...nodes(context.tree)].map(({ path }) => path);
  return paths.filter((path) => /^\/[^/]+$/.test(path)).map((path) => path.slice(1));
}

/** The zxids in a server's log, oldest first, even if they are not applied. */
export function logged(run: Run, sid: number): readonly string[] {
  const server = processOf(run.head.world, processId(sid));
  return server === undefined ? [] : toArray(logOf(server)).map(({ zxid }) => hexZxid(zxid));
}

/** The newest snapshot and the log files of a server, by the zxid at which each begins. */
export function filesOf(run: Run, sid: number): readonly string[] {
  const disk = processOf(run.head.world, processId(sid))?.disk.stable;
  if (disk === undefined) return [];
  const [snapshot = '', ...logs] = diskFiles(disk).map(({ name }) => name);
  return [...logs, snapshot];
}

/** The recorded files in the same form. */
export function listed(names: readonly string[]): readonly string[] {
  const snapshots = names.filter((name) => name.startsWith('snapshot.'));
  return [...names.filter((name) => name.startsWith('log.')), ...snapshots.slice(-1)];
}

/** How a leader synchronized a learner, and the values that decided it. LearnerHandler logs the same. */
export interface SyncChoice {
  readonly learner: number;
  readonly maxCommittedLog: string;
  readonly minCommittedLog: string;
  readonly lastProcessedZxid: string;
  readonly peerLastZxid: string;
  readonly mode: string;
}

/** The decisions of all leaders since an instant. */
export function syncChoices(run: Run, since: number): readonly SyncChoice[] {
  return stepsSince(run, since).flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.type === 'because' && effect.facts.peerLastZxid !== undefined ? [choiceOf(effect.facts)] : [],
    ),
  );
}

function choiceOf(facts: Facts): SyncChoice {
  return {
    learner: Number(facts.learner),
    maxCommittedLog: inHex(facts.maxCommitted),
    minCommittedLog: inHex(facts.minCommitted),
    lastProcessedZxid: inHex(facts.lastProcessed),
    peerLastZxid: inHex(facts.peerLastZxid),
    mode: String(facts.mode),
  };
}
const inHex = (value: unknown): string => hexZxid(parseZxid(String(value)) ?? (-1 as Zxid));

export const stepsSince = (run: Run, since: number): readonly Step<ZooKeeper>[] =>
  [...slice(run.steps)].filter((step) => step.at > since);
