import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { last } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { readScript } from '../../../engine/scenario/read-script';
import { shownStateAt } from '../../../engine/story/state-changes';
import { tell } from '../../../engine/story/telling';
import { scriptOf } from '../../shared/test/script';
import { entries } from '../entries';
import { diagrams } from '../explain/diagrams';
import { explainer } from '../explain/explainer';
import { say } from '../explain/situation';
import { story } from '../explain/story';

const runOf = (setup, commands) =>
  perform(scriptOf(`---\n{protocol: ${setup}}\n---\nrun settled\n${commands.replaceAll('; ', '\n')}`, entries)).trace;
const cardsOf = ({ head: { world } }) =>
  world.processes.map((process) => story.place(process, world).kept.map((part) => part.label ?? part.values));

it('a card shows a frozen amount only once it is on disk', () => {
  expect(cardsOf(runOf('tcc', 'O order 2; run until A receives Try'))[2]).toEqual([{ free: 100, frozen: 0 }]);
  expect(cardsOf(runOf('tcc', 'O order 2; run tried A'))[2]).toEqual([{ free: 40, frozen: 60 }, 'Try']);
});

it('the card of the order service counts the messages that wait in its outbox', () => {
  expect(cardsOf(runOf('outbox', 'crash A; O order 1; O order 1; run settled'))[0]).toEqual([
    { order: 2, status: 'placed' },
    '2→A',
  ]);
});

it.each(['saga', 'tcc', 'outbox'])('a service that the newest order has not reached is idle: %s', (pattern) => {
  const { setup, head } = runOf(pattern, 'O order 1; run settled; isolate A; O order 1; run settled');
  const account = head.world.processes[2];
  expect(story.place(account, head.world)).toMatchObject({
    stance: [say('chart.idle')],
    kept: [{ values: { free: 70 } }],
  });
  expect(shownStateAt(head.world, diagrams(setup)[1], account.id)).toBe('idle');
});

it.each([
  ['isolate A; run 11ms', 'story.waits'],
  ['run 11ms', 'story.inOutbox'],
])('says that an order in the outbox waits only if a service lacks it: %s', (wait, id) => {
  const { says } = last(tell(runOf('outbox', `O order 1; ${wait}; crash O; run 1s`), entries[0].story).scenes).claim;
  expect(says).toEqual(say(id, { order: 1, name: 'O' }));
});

it('says that an order waits for its dead service, which does not seem to commit it after the restart', () => {
  const crash = 'O order 2; run until A receives Do; crash O; run settled';
  const { says, because } = last(tell(runOf('saga', crash), entries[0].story).scenes).claim;
  const values = { order: 1, name: 'O' };
  expect([says, because]).toMatchObject([say('story.waits', values), say('story.held.stopped', { held: 'both' })]);
  const { world } = runOf('saga', `${crash}; start O`).head;
  expect(story.place(world.processes[0], world).stance).toEqual([say('story.saving')]);
});

it('tells a cancelled order, although the same step begins another', () => {
  const commands = `O order 9; run cancelling; slow disk O 10x; ${'run until O receives OK; '.repeat(2)}O order 1; run begun`;
  expect(story.claims(runOf('tcc', commands))).toMatchObject([
    { kind: 'begun', because: say('milestone.cancelled', { order: 1 }) },
  ]);
});

it('an order begins its chapter, although the same step rejects another', () => {
  expect(story.claims(runOf('saga', 'O order 1; O order 1; run begun'))).toMatchObject([
    { kind: 'rejected', chapter: say('milestone.begun.name') },
  ]);
});

it.each([
  ['saga', 'O order 4; run applied S; S read', 'seen', { free: 1 }],
  ['saga', 'O order 4; run cancelling', 'cancelling', { cause: 'refusal' }],
  ['saga', 'crash A; O order 1; run cancelling', 'cancelling', { cause: 'timeout' }],
  ['tcc', 'O order 1; run begun; restart O; run cancelling', 'cancelling', { cause: 'restart' }],
  ['tcc', 'O order 1; run begun; O order 1', 'rejected', { error: 'BUSY' }],
  ['outbox', 'O order 1; O order 1; crash O', 'act.crash', { count: 2 }],
  ['tcc', 'S order 1', 'rejected', { error: 'WRONGSERVICE' }],
  ['saga, rules: {empty-cancel: off}', 'O order 1; run begun; drop Do; run settled', 'broken', { found: 6, right: 5 }],
])('the story of %s after "%s" tells %s', (setup, commands, kind, values) => {
  expect(story.claims(runOf(setup, commands))[0]).toMatchObject({ kind, says: { values } });
});

it.each([
  ['crash A', 'stopped'],
  ['isolate A', 'cut'],
])('"Why?" blames the account after %s', (fault, reason) => {
  const trace = runOf('tcc', `${fault}; O order 1; run settled`);
  const [question] = explainer.questions(trace, trace.head.world, { type: 'whole' });
  expect(explainer.answer(trace, trace.head.world, question).at(-1).sentence).toEqual({
    id: `sagas.finding.${reason}`,
    values: { name: 'A', call: 'Cancel' },
  });
});

it.each([
  ['config: {price: 0}\n---', 3],
  ['rules: {late-try: off}\n---', 3],
  ['---\nO order 0', 4],
  ['---\nexpect O frozen 1', 4],
])('an outbox refuses %j, and names the line', (rest, line) => {
  expect(readScript({ file: 'a.txt', text: `---\nprotocol: outbox\n${rest}\n` }, entries).problems).toMatchObject([
    { line },
  ]);
});

it('the reference has every command, switch and milestone, and an example that runs', () => {
  const page = readFileSync('docs/reference/sagas.md', 'utf8');
  const names = entries.flatMap(({ dialect, protocol }) => [
    ...[...dialect.requests, ...dialect.expectations].map(({ form }) => form),
    ...protocol.rules.filter(({ isSwitch }) => isSwitch).map(({ id }) => id),
    ...protocol.milestones,
  ]);
  expect(names.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  expect(perform(scriptOf(/```scenario\n(.*?)```/s.exec(page)[1], entries))).toMatchObject({
    refused: null,
    unreached: null,
    failedExpectations: [],
  });
});
