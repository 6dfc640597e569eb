import { expect, it } from 'vitest';
import { entryOf } from '../../../engine/contract/entry';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { foresee } from '../../../engine/runs/foresee';
import { paxosEntry } from '../entries';
import { told } from './story/told';

it.each([
  ['paxos', 'P1 propose x\nrun 6ms\ncrash A1 A2', 'P1 hears from too few acceptors'],
  ['paxos\nacceptors: 4\nquorums: grid', 'crash A1 A4\nP1 propose x', 'No whole column'],
  ['fast-paxos', 'P2 propose x\nrun 1ms\ncrash A1 A2 A3', 'It needs three of four'],
  ['multi-paxos\nservers: 3', 'crash S1 S2', 'S3 hears from too few acceptors'],
  ['multi-paxos\nservers: 3', 'S1 propose x\ncrash S2 S3', 'S1 thinks it leads, but too few'],
  ['paxos-commit', 'P1 transfer 1\nrun 6ms\ncrash A1 A2', 'C hears from too few acceptors'],
  ['paxos-commit', 'P1 transfer 1\nrun 6ms\nisolate P1', 'Only an acceptor that reaches a quorum'],
])('the story of %j ends after %j, and says why', (protocol, commands, end) => {
  const { said, trace } = told(`protocol: ${protocol}`, 'run settled', commands, 'run settled');
  // Who waits for whom can follow the reason.
  const ending = said.slice(said.at(-2).includes(' waits for ') ? -4 : -2);
  expect(ending.join(' ')).toContain(end);
  expect(said.length).toBeLessThan(45);
  expect(trace.head.world.now).toBeLessThan(2_000_000);
});

it('of a duel that never ends, the page shows the first attempts', () => {
  const setup = 'protocol: paxos\ntiming: {latency: 5ms, disk: 1ms}\nconfig: {patience: none}';
  const slow = ['run 1ms', 'slow disk A1 10x', 'slow disk A2 10x', 'slow disk A3 10x'];
  const { trace } = told(setup, ...slow, 'P1 propose x', 'run 15ms', 'P2 propose y');
  const shown = foresee(trace as unknown as AnyTrace, entryOf(paxosEntry));
  expect(shown.steps.length).toBeGreaterThan(200);
  expect(shown.steps.length).toBeLessThan(2000);
  // The page asks again each time that the user plays the run.
  expect(foresee(shown, entryOf(paxosEntry))).toBe(shown);
});
