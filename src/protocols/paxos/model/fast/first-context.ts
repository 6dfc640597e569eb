import type { BootInput } from '../../../../engine/kernel/protocol';
import { knownAtStart } from '../../../shared/turn';
import { newProposer } from '../proposer';
import type { FastContext, FastPaxos } from './state';

export const firstContext = (input: BootInput<FastPaxos>): FastContext => ({
  ...knownAtStart(input),
  proposer: newProposer,
  heard: {},
  learned: null,
  open: 0,
  offered: null,
});
