import type { BootInput } from '../../../engine/kernel/protocol';
import { knownAtStart } from '../../shared/turn';
import * as proposer from './proposer';
import type { Paxos, PaxosContext } from './state';

export const firstContext = (input: BootInput<Paxos>): PaxosContext => ({
  ...knownAtStart(input),
  proposer: proposer.newProposer,
  heard: {},
  learned: null,
});
