import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runOf } from './describe-algorithms';
import { litLine, sentencesOf } from './told-steps';

it.each([
  ['raft', 'raft-without-one-vote-a-term', 16, 14, 'vote.grants'],
  ['raft', 'raft-figure-8', 92, 87, 'commit.rule'],
  ['paxos', 'paxos-without-accepting-promises', 55, 51, 'accept.note'],
  ['paxos', 'paxos-commit-without-keeps-promise', 48, 46, 'commit.take.note'],
])('in %s, %s at step %i shows step %i with %s', (folder, id, said, shown, line) => {
  const trace = runOf(
    readFileSync(new URL(`../../src/protocols/${folder}/scenarios/${id}.txt`, import.meta.url), 'utf8'),
  );
  const sentence = sentencesOf(trace).find(({ scene }) => scene.step + 1 === said);
  expect([sentence.told.index + 1, litLine(trace, sentence)]).toEqual([shown, line]);
});
