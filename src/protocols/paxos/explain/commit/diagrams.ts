import type { Diagram } from '../../../../engine/contract/diagram';
import type { Setup } from '../../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../../shared/diagram';
import { machines, rolesOf } from '../../model/commit/protocol';
import type { PaxosCommit } from '../../model/commit/state';
import { acceptor, ballot } from '../diagrams';

/** Figure 1 of Gray and Lamport. */
const participant: Plan = {
  grids: [
    `
      down     committed
      working  prepared
      aborted  aborted
    `,
  ],
  tones: { prepared: 'waiting', committed: 'good', aborted: 'bad' },
  labels: {
    'down > working': 'starts',
    'working > prepared': 'votesYes',
    'working > aborted': 'noOrAbort',
    'prepared > committed': 'Commit',
    'prepared > aborted': 'Abort',
  },
  causes: { hasCommitted: 'Commit' },
};

const leader: Plan = {
  grids: [
    `
      collecting  collecting  decided
      idle        preparing   proposing
      down        waiting     waiting
    `,
  ],
  tones: { ...ballot.tones, collecting: 'waiting', decided: 'era' },
  labels: {
    ...ballot.labels,
    'idle > collecting': 'request',
    'idle > preparing': 'takesOver',
    'collecting > preparing': 'timeout',
    'collecting > decided': 'votesChosen',
    'proposing > decided': 'votesChosen',
  },
  causes: { ...ballot.causes, isInformed: 'told', isDecided: 'votesChosen' },
};

export function diagrams({ processes, config }: Setup<PaxosCommit>): readonly Diagram[] {
  const plans = { participant, leader, acceptor };
  return (['participant', 'leader', 'acceptor'] as const).map((role) => {
    const own = processes.filter(({ kind }) => rolesOf(kind, config).includes(role));
    return diagramOf(role, machines[role], own, plans[role]);
  });
}
