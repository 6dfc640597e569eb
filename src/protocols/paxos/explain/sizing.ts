import type { SetupFields, Sizing } from '../../../engine/contract/sizing';
import { pickFields } from '../../shared/pick-fields';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import type { Paxos } from '../model/state';
import { basicTimes, commitTimes, fastTimes, multiTimes } from './times';

export const basicSizing: Sizing<Paxos> = { ...sizingOf(['told', 'ahead', 'main']), times: basicTimes };
export const fastSizing: Sizing<FastPaxos> = { ...sizingOf(['fast', 'recovery']), times: fastTimes };
export const multiSizing: Sizing<MultiPaxos> = {
  ...sizingOf(['prepares'], 'leader'),
  times: multiTimes,
};

export const commitSizing: Sizing<PaxosCommit> = {
  sizeOf: ({ config }) => ({ of: 'acceptors', count: config.acceptors.length }),
  resized: (written) => keptFields(written, ['voteTo', 'direct']),
  firstActs: () => ['P1 transfer 10'],
  times: commitTimes,
};

function sizingOf<P extends Paxos | FastPaxos | MultiPaxos>(
  settings: readonly string[],
  proposer?: string,
): Omit<Sizing<P>, 'times'> {
  return {
    sizeOf: ({ config, processes }) => ({
      of: processes.some(({ kind }) => kind === 'server') ? 'servers' : 'acceptors',
      count: config.acceptors.length,
    }),
    resized: (written) => keptFields(written, settings),
    firstActs: ({ processes }) => [`${proposer ?? processes[0]?.name} propose x`],
  };
}

/** Quorums that are given in numbers fit only one size, and `small` ones are unsafe. */
const keptFields = ({ quorums, config, ...roles }: SetupFields, settings: readonly string[]): SetupFields => ({
  ...pickFields(roles, ['proposers', 'learners', 'participants']),
  ...(typeof quorums === 'string' && quorums !== 'small' && { quorums }),
  // A smaller cluster can lack the server that was the main proposer.
  config: pickFields(config, 'servers' in roles ? settings.filter((key) => key !== 'main') : settings),
});
