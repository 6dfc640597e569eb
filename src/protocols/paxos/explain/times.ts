import type { Network, TimeSettings } from '../../../engine/contract/time-settings';
import { leaderNotes, longestMs, timeRows, waitNote } from '../../shared/time-rows';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import type { Paxos } from '../model/state';
import { settings as commitSettings } from './commit/setup';
import { settingsFor } from './dialect/setup-reader';
import { settings as fastSettings } from './fast/dialect';
import { settings as multiSettings } from './multi/setup';

/** The proposer writes its ballot, and an acceptor its promise. */
const phaseOne = (network: Network): number => longestMs(network, { messages: 2, writes: 2 });

export const basicTimes: TimeSettings<Paxos> = {
  rows: timeRows(settingsFor([])),
  notes(network, { main, ahead, proposers }) {
    // The others wait twice the timeout for the main proposer, which needs both phases.
    const asksMain = main !== null && !ahead && proposers.length > 1;
    const half = asksMain ? longestMs(network, { messages: 6, writes: 3 }) / 2 : 0;
    if (half <= phaseOne(network)) return [waitNote('timeout', 'phase', phaseOne(network))];
    return [{ ...waitNote('timeout', 'outcome', 2 * half), neededMs: half }];
  },
};

export const fastTimes: TimeSettings<FastPaxos> = {
  rows: timeRows(fastSettings),
  notes: (network) => [waitNote('timeout', 'phase', phaseOne(network))],
};

export const multiTimes: TimeSettings<MultiPaxos> = {
  rows: timeRows(multiSettings),
  notes: (network) => leaderNotes(network, { key: 'patience' }, 1),
  conflict: ({ heartbeat, patience }) =>
    heartbeat && patience && patience[0] < 2 * heartbeat[0] ? 'network.error.twoHeartbeats' : null,
};

export const commitTimes: TimeSettings<PaxosCommit> = {
  rows: timeRows(commitSettings),
  notes(network, { direct }) {
    if (!direct) return [waitNote('timeout', 'votes', longestMs(network, { messages: 3, writes: 3 }))];
    // No leader waits for the votes. A participant waits twice the timeout.
    const outcome = longestMs(network, { messages: 4, writes: 4 });
    return [{ ...waitNote('timeout', 'outcome', outcome), neededMs: outcome / 2 }];
  },
};
