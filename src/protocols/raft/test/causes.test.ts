import { expect, it } from 'vitest';
import { causesIn } from '../../shared/test/causes';
import { raftEntry } from '../entries';

const causesOf = (fields, commands) =>
  causesIn(raftEntry, `---\nprotocol: raft\ntiming: {latency: 5ms, disk: 1ms}\n${fields}\n---\nrun 1ms\n${commands}`);

it('a candidate that gives up after a refusal with a newer term shows both terms', () => {
  const fields = 'servers: 3\ndisks: {S1: {term: 2}, S2: {term: 7}, S3: {term: 7}}';
  expect(causesOf(fields, 'timer S1 electionTimeout in 0ms\nrun 50ms')).toEqual([
    'givesUp at S2: old request: term 7 (S2) > 3 (S1)',
  ]);
});

it('a candidate that has voted for itself has no vote for its rival', () => {
  const commands = 'timer S1 electionTimeout in 0ms\ntimer S2 electionTimeout in 0ms\nrun 50ms';
  expect(causesOf('servers: 2', commands)).toEqual([
    'rivals at S2: already voted S2 (no vote for S1 in term 1)',
    'split at S1: already voted S1 (no vote for S2 in term 1)',
  ]);
});
