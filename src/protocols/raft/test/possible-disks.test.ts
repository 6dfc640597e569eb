import { expect, it } from 'vitest';
import { trials } from '../check/plans';
import { lastPosition } from '../model/log';
import { played } from './played';

const prepared = Object.entries(trials).flatMap(([rule, { fields }]) =>
  fields?.disks ? { rule, disks: fields.disks } : [],
);

it.each(prepared)('a server that alone has an entry of its term has led it, in the trial of $rule', ({ disks }) => {
  const { processes } = played(`---\nprotocol: raft\nservers: 3\ndisks: ${JSON.stringify(disks)}\n---\n`).setup;
  const leaders = processes.filter(({ stable }) => stable.term > 0 && lastPosition(stable.log).term === stable.term);
  expect(leaders.map(({ stable }) => stable.votedFor)).toEqual(leaders.map(({ id }) => id));
});
