import type { BootInput } from '../../../engine/kernel/protocol';
import { load } from './data/database';
import { savedPart } from './data/log-files';
import type { ServerContext, ZooKeeper } from './state';

/** What a server knows when it starts: its configuration and its disk (QuorumPeer.start, loadDataBase). */
export function firstContext({ self, kind, config, rulesOff, stable: disk }: BootInput<ZooKeeper>): ServerContext {
  // Without these rules, the history can have transactions that are in no file.
  const stable = savedPart(disk, rulesOff);
  const { tree, applied, loaded, lastProcessed, committedFrom, uncached } = load(stable, config);
  const vote = { leader: self, zxid: lastProcessed, electionEpoch: -1, peerEpoch: stable.currentEpoch };
  return {
    self,
    isObserver: kind === 'observer',
    config,
    rulesOff,
    stable,
    durable: stable,
    asked: stable,
    // The disk does not say which transactions are committed. Only a leader with a quorum can tell.
    committed: 0,
    tree,
    applied,
    loaded,
    lastProcessed,
    committedFrom,
    uncached,
    opensFile: true,
    currentVote: vote,
    // The round is not on disk. A restarted server learns the current one from the notifications of the others.
    election: {
      round: 0,
      proposal: vote,
      initial: vote,
      received: {},
      outOfElection: {},
      hasCountedQuorum: false,
      wait: 0,
      decided: null,
    },
    peers: {},
    role: null,
    pending: [],
    departure: null,
    milestoneDue: null,
    service: null,
  };
}
