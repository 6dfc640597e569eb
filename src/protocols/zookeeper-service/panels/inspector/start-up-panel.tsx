import type { JSX } from 'react';
import { isRunning } from '../../../../engine/kernel/world';
import { servingOf } from '../../model/server/turn';
import { serverOf } from '../../model/servers-only';
import { isStandalone } from '../../model/tree/members';
import { usePanelWords } from '../use-panel-words';
import { Note, type ServicePanelProps } from './service-panel';

/** The steps of ZooKeeperServerMain and of QuorumPeerMain, each with the class that does it. */
const standalone = [
  ['config', 'QuorumPeerMain'],
  ['purge', 'DatadirCleanupManager'],
  ['alone', 'ZooKeeperServerMain'],
  ['files', 'FileTxnSnapLog'],
  ['port', 'ServerCnxnFactory'],
  ['load', 'ZKDatabase'],
  ['chain', 'SessionTracker, RequestProcessor'],
  ['serve', 'ZooKeeperServer'],
] as const;
const inCluster = [
  ['config', 'QuorumPeerMain'],
  ['purge', 'DatadirCleanupManager'],
  ['peer', 'QuorumPeer, FileTxnSnapLog'],
  ['load', 'ZKDatabase'],
  ['port', 'ServerCnxnFactory'],
  ['election', 'FastLeaderElection'],
  ['discovery', 'LEADERINFO, ACKEPOCH'],
  ['synchronization', 'DIFF, TRUNC, SNAP'],
  ['chain', 'SessionTracker, RequestProcessor'],
  ['serve', 'ZooKeeperServer'],
] as const;

/** How a server starts, and how far it is. */
export function StartUpPanel({ process, world }: ServicePanelProps): JSX.Element {
  const say = usePanelWords();
  const isAlone = isStandalone(world.setup.config);
  const steps = isAlone ? standalone : inCluster;
  const current = stepOf(process, isAlone);
  const reached = steps.findIndex(([id]) => id === current);
  return (
    <>
      {current === null ? (
        <Note id="start-up.down" />
      ) : (
        <p>{say('start-up.now', { number: reached + 1, count: steps.length, step: say(`start-up.${current}`) })}</p>
      )}
      <ol className="service-steps">
        {steps.map(([id, name], i) => (
          <li
            key={id}
            className={i < reached ? 'is-done' : i === reached ? 'is-now' : ''}
            aria-current={i === reached ? 'step' : undefined}
          >
            <strong>{say(`start-up.${id}`)}</strong>
            <small>{name}</small>
          </li>
        ))}
      </ol>
      <Note id="start-up.instant" />
    </>
  );
}

function stepOf(process: ServicePanelProps['process'], isAlone: boolean): string | null {
  const server = serverOf(process);
  if (server === null || !isRunning(process)) return null;
  if (servingOf(server).mode === 'readWrite') return 'serve';
  if (isAlone) return 'chain';
  const [phase] = Object.values(process.state.value);
  return server.role === null ? 'election' : phase === 'broadcast' ? 'chain' : String(phase);
}
