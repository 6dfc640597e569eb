import { expect, it } from 'vitest';
import { causesIn } from '../../shared/test/causes';
import { twoPhaseEntry } from '../entries';

const causesOf = (commands) =>
  causesIn(twoPhaseEntry, `---\nprotocol: two-phase-commit\ntiming: {latency: 1ms, disk: 10ms}\n---\n${commands}`);

it('an abort does not show a vote that arrived while the coordinator saved it', () => {
  const commands = `run settled
C transfer 10
run until P3 sends VOTE
delay VOTE P3 -> C by 1s
run until C timer votes
deliver VOTE P3 -> C
run settled`;
  expect(causesOf(commands)).toEqual(['abort at C: 2/3 Yes (P3: no answer)']);
});

it('an abort after a No does not show the votes that are missing', () => {
  expect(causesOf('run settled\nP2 refuse\ncrash P3\nC transfer 10\nrun 100ms')).toEqual([
    'abort at C: No (P2: one is enough)',
  ]);
});
