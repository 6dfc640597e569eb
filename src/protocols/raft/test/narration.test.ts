import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { toArray } from '../../../engine/kernel/vector';
import { portrait } from '../explain/portrait';
import english from '../words/en.json' with { type: 'json' };
import { played } from './played';

const t = createTranslator('en');

/** Everything that the details of the steps say. */
function saidIn(commands: string, config = '{}'): readonly string[] {
  const trace = played(`---\nprotocol: raft\nservers: 5\nconfig: ${config}\n---\nrun settled\n${commands}`);
  return toArray(trace.steps).flatMap((step) => portrait.narrate(trace, step).map((sentence) => t(sentence)));
}

it.each([
  ['isolate S5\nrun 60ms', 'The cut stops “AppendEntries, term 1, commit 1” from S5.'],
  ['crash S1\nrun 60ms', 'S1 is down, so “AppendEntries, term 1, commit 1” from S5 is lost.'],
  ['loss S5 S1 99%\nrun 60ms', '“AppendEntries, term 1, commit 1” from S5 is lost on the way.'],
])('says why a message is lost: %s', (commands, reason) => {
  expect(saidIn(commands)).toContain(reason);
});

it('gives reasons that are also true for a leader, and for a timer that the user has changed', () => {
  const said = saidIn('timer S2 electionTimeout in 0ms\nrun 10ms', '{preVote: on, checkQuorum: on}');
  expect(said).toContain('S5 ignores S2, because S5 leads this term.');
  expect(said).toContain('The election timeout of S2 has ended.');
});

it('calls the place of an entry its index, because a block with a 3 is of term 3', () => {
  const said = saidIn('leader set x 1\nrun settled\nleader set x 2\nrun settled');
  expect(said).toContain('S5 knows that the log is committed up to index 3.');
  const texts = Object.values(english).filter((text) => /\bentr(y|ies) \{(index|first|last)\}/.test(text));
  expect(texts).toEqual([]);
});
