import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { toArray } from '../../../engine/kernel/vector';
import { saidIn } from './said';

function absentAfter(protocol, commands) {
  const { trace } = saidIn(
    `protocol: ${protocol}\nservers: 5`,
    `run settled; ${commands}; run settled`.replaceAll('; ', '\n'),
  );
  const { elections } = entries.find((each) => each.protocol.id === trace.protocol.id).story;
  const win = toArray(trace.milestones).findLast(({ milestone }) => milestone === elections.milestone);
  return elections.result(trace, win).absent;
}

it.each(['zookeeper', 'raft'])('a win in %s names who could not take part', (protocol) => {
  const write = protocol === 'raft' ? 'S5 set x 1' : 'S5 create /a';
  // The loss of the leader is the reason for the election.
  expect(absentAfter(protocol, 'crash S5')).toBeNull();
  expect(absentAfter(protocol, 'crash S4; crash S5')).toEqual({ processes: [4, 5], cause: 'down', newer: null });
  expect(absentAfter(protocol, 'pause S4; crash S5')).toEqual({ processes: [4, 5], cause: 'mixed', newer: null });
  expect(absentAfter(protocol, `isolate S5; ${write}`)).toEqual({ processes: [5], cause: 'cut', newer: 'log' });
});
