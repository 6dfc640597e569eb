import type { Diagram } from '../../../../engine/contract/diagram';
import type { Setup } from '../../../../engine/kernel/world';
import type { Plan } from '../../../shared/diagram';
import { machines } from '../../model/fast/protocol';
import type { FastPaxos } from '../../model/fast/state';
import { ballot, diagramsOfRoles } from '../diagrams';

const proposer: Plan = {
  grids: [
    `
      down  idle     counting   counting  counting   counting
      .     idle     preparing  open      proposing  done
      .     waiting  preparing  .         proposing  .
    `,
    `
      down     idle       idle       idle
      waiting  preparing  preparing  counting
      .        .          open       counting
      .        proposing  proposing  counting
      .        .          done       done
    `,
  ],
  tones: { ...ballot.tones, open: 'era', counting: 'era' },
  folds: { leading: 'preparing' },
  labels: {
    'down > idle': 'starts',
    'idle > counting': 'request',
    'idle > preparing': 'ahead',
    'preparing > open': 'noValue',
    'preparing > proposing': 'promises',
    'preparing > waiting': 'refused',
    'waiting > preparing': 'retries',
    'open > counting': 'value',
    'counting > preparing': 'timeout',
    'counting > proposing': 'collision',
    'counting > done': 'learns',
    'proposing > done': 'learns',
  },
  causes: { ...ballot.causes, mustRestart: 'collision' },
};

export const diagrams = ({ processes }: Setup<FastPaxos>): readonly Diagram[] =>
  diagramsOfRoles(machines, processes, proposer);
