import type { TimeSettings } from '../../../engine/contract/time-settings';
import { leaderNotes, timeRows } from '../../shared/time-rows';
import type { Raft } from '../model/state';
import { settings } from './dialect/setup-reader';

export const times: TimeSettings<Raft> = {
  rows: timeRows(settings),
  // A voter writes the new term, and then its vote.
  notes: (network) => leaderNotes(network, { key: 'electionTimeout', label: 'network.electionTimeout' }, 2),
  conflict: ({ heartbeat, electionTimeout }) =>
    heartbeat && electionTimeout && electionTimeout[0] <= heartbeat[0] ? 'network.error.oneHeartbeat' : null,
  diskSwitch: { key: 'heartbeatsWait', isOn: ({ config }) => config.heartbeatsWait },
};
