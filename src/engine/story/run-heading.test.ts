import { expect, it } from 'vitest';
import { withoutRepeats } from './run-heading';

it.each([
  ['Saga', '', 'Saga', ['Saga']],
  ['Three-phase commit', 'Skeen’s variant', 'Skeen’s three-phase commit of 3', ['Skeen’s three-phase commit of 3']],
  ['三阶段提交', 'Skeen 版', '3 个参与者的 Skeen 三阶段提交', ['3 个参与者的 Skeen 三阶段提交']],
  [
    'Two-phase commit',
    'participants ask only C',
    'Two-phase commit of 3 participants',
    ['Two-phase commit of 3 participants', 'participants ask only C'],
  ],
  ['Raft', '', '5 servers', ['Raft', '5 servers']],
])('the heading of a run of %s says each thing once', (name, variant, title, parts) => {
  expect(Object.values(withoutRepeats({ name, variant, title })).filter((part) => part !== '')).toEqual(parts);
});
