import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shippedScenarios } from '../../../../cli/shipped';
import { toArray } from '../../../../kernel/vector';
import { perform } from '../../../../scenario/play';
import { tell } from '../../../../story/telling';
import { scriptOf } from '../../../shared/test/script';
import { raftEntry } from '../../entries';
import { explanations } from '../../explain';
import { story } from '../../explain/story/story';
import { played } from '../played';
import { toldRun } from './told-run';

const figure8 = readFileSync(shippedScenarios().find(({ id }) => id === 'raft-figure-8')?.path ?? '', 'utf8');
/** The moment when the entry of term 2 is on three disks. */
const untilOldEntry = figure8.slice(0, figure8.indexOf('expect committed 0'));

// A little later, newer entries of the leader are on their way.
it.each(['', 'run 2ms', 'run 3ms'])('an entry of an older term offers a run in which it is erased: %s', (later) => {
  const now = `${untilOldEntry}${later}\n`;
  const { trace } = perform(scriptOf(now, [raftEntry]));
  const next = story.claims(trace).find(({ says }) => says.id === 'raft.story.claim.oldEntry')?.next;
  expect(next).toMatchObject({ asks: { values: { name: 'S1', other: 'S5' } } });
  const commands = next !== undefined && next !== null && 'commands' in next ? next.commands : [];
  const erased = [now, ...commands, 'run 100ms', 'expect S2 log 1 3 5', 'expect S3 log 1 3 5'].join('\n');
  const end = played(erased);
  const [drops] = toArray(tell(end, story).scenes).filter(({ claim }) =>
    /claim\.(drops|replaces|erases)$/.test(claim.says.id),
  );
  expect(commands.at(-1)).toBe('die S1');
  expect(drops?.claim).toMatchObject({
    says: { id: 'raft.story.claim.erases', values: { term: 2 } },
    because: { id: 'raft.story.because.erased' },
  });
  expect(toldRun(end).problems).toEqual([]);
});

it('S5 can win if S1 dies at (c) and the network heals, as the note says', () => {
  expect(figure8).toContain('If S1 dies now and the network heals, S5 can win');
  const then = 'crash S1\nheal\ntimer S5 electionTimeout in 1s\nrun 1200ms\nexpect S3 log 1 3 5';
  expect(() => played(untilOldEntry + then)).not.toThrow();
});

it('answers "why is this not committed?" at (c) with the rule about the own term', () => {
  const { trace } = perform(scriptOf(untilOldEntry, [raftEntry]));
  const { explainer } = explanations.raft;
  const { world } = trace.head;
  const [first, second] = explainer
    .questions(trace, world, { type: 'whole' })
    .flatMap((question) => explainer.answer(trace, world, question));
  expect(first?.sentence.id).toBe('raft.rule.commits-own-term');
  expect(second?.sentence.values).toEqual({ term: 2, now: 4 });
});

it('counts the disks that have the old entry, although the last answer is still on its way', () => {
  const [tally] = story.tallies(perform(scriptOf(untilOldEntry, [raftEntry])).trace.head.world);
  const have = [1, 2, 3].map((id) => ({ id, coming: false }));
  expect(tally).toMatchObject({ of: { id: 'raft.story.tally.disks' }, enough: false, quorums: [{ have }] });
});

it('does not promise the victory of a server whose next term is taken already', () => {
  const text = readFileSync(shippedScenarios().find(({ id }) => id === 'raft-old-entry-erased')?.path ?? '', 'utf8');
  const offers = toArray(tell(played(text), story).scenes).map(({ claim }) => claim.next);
  expect(offers).not.toContainEqual(
    expect.objectContaining({ asks: expect.objectContaining({ values: { name: 'S5', other: 'S1' } }) }),
  );
});
