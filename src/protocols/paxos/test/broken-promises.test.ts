import { expect, it } from 'vitest';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { entries } from '../entries';

const overtaken = `run 1ms
P1 propose x
run until P1 proposing
drop all Accept P1 ->
P2 propose y
run until P2 proposing
crash P2
`;

it.each([
  ['on', false],
  ['off', true],
])('counts the votes of an overtaken proposer only if it can get them, with keeps-promise %s', (setting, isCounted) => {
  const script = scriptOf(`---\nprotocol: paxos\nrules: {keeps-promise: ${setting}}\n---\n${overtaken}`, entries);
  const { trace, refused, unreached } = perform(script);
  expect([refused, unreached]).toEqual([null, null]);
  expect(script.entry.story.tallies(trace.head.world).some(({ by }) => by === 1)).toBe(isCounted);
});
