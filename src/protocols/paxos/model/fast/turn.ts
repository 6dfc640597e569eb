import type { Facts } from '../../../../engine/kernel/protocol';
import * as shared from '../../../shared/turn';
import type { FastRule } from './rules';
import type { FastContext, FastPaxos } from './state';

export type Turn = shared.Turn<FastPaxos, FastContext>;
export const because = (turn: Turn, rule: FastRule, facts: Facts): void => shared.because(turn, rule, facts);
