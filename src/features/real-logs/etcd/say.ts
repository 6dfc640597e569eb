import { sayerOf } from '../model/sentences';

export const catalogue = 'raft-logs';
export const say = sayerOf(catalogue);
