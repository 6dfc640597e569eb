import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { intervene } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { handlingsFrom } from '../../../engine/story/handling';
import { listingsOf, takesEffect } from '../../../engine/story/listing';
import { tell } from '../../../engine/story/telling';
import { algorithms } from '../algorithm';
import { raftEntry } from '../entries';
import { membersOf } from '../explain/cluster';
import { played } from './played';

const { story } = raftEntry;
const led = (header = 'servers: 3') =>
  `---\nprotocol: raft\n${header}\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\nS1 set x 1\nrun settled\n`;
const force = 'crash S1 S2\nrestart S3 with voters S3\nrun settled\n';
const alone = `${led()}${force}`;
const votersAt = (trace, id) => membersOf(trace.head.world, id).voters;

function told(text, language = 'en') {
  const t = createTranslator(language);
  return toArray(tell(played(text), story).scenes).map(({ claim: { says, because } }) =>
    [says, because].flatMap((each) => (each ? t(each) : [])).join(' | '),
  );
}

describe('a forced list of voters', () => {
  it('lets the survivor lead with its whole log', () => {
    played(`${alone}expect leader S3\nexpect S3 value x 1\nexpect invariants hold`);
  });

  it('replaces a list that is in the log, and holds after a restart', () => {
    const trace = played(`${led()}S1 remove S2\nrun settled\ncrash S1 S2\nrestart S3 with voters S3\nrestart S3`);
    expect(votersAt(trace, 3)).toEqual([3]);
  });

  it.each(['', '\nconfig: {snapshotAfter: 2}'])('gives way to a later change, also after a restart%s', (config) => {
    const joined = 'wipe S1\nstart S1\nS3 add S1\nrun settled\nrestart S3\nrun settled\nexpect invariants hold';
    const trace = played(`${led(`servers: 3${config}`)}${force}${joined}`);
    expect([1, 3].map((id) => votersAt(trace, id).join())).toEqual(['1,3', '1,3']);
  });

  it.each(['on', 'off'])('holds for a survivor that copies an older list from the other one, with noOp %s', (noOp) => {
    const behind = 'crash S4\nS1 remove S5\nrun settled\ncrash S1 S2 S3 S5\nstart S3 S4 with voters S3 S4\nrun settled';
    expect(votersAt(played(`${led(`servers: 5\nconfig: {noOp: ${noOp}}`)}${behind}`), 4)).toEqual([3, 4]);
  });

  it('holds if a leader cuts off the entries that were the last ones at that moment', () => {
    const cutOff = 'isolate S1\nS1 set x 2\nrun 1s\nrestart S1 with voters S1 S3\nheal\nrun 100ms\nexpect S1 log 1 1 2';
    expect(votersAt(played(`${led()}${cutOff}`), 1)).toEqual([1, 3]);
  });

  it.each(['on', 'off'])('is the first entry in the view Algorithm, with noOp %s', (noOp) => {
    const trace = played(`${led(`servers: 3\nconfig: {noOp: ${noOp}}`)}${force}`);
    const listings = [...handlingsFrom(trace, 0)].flatMap(([, step]) =>
      step?.self === 3 ? listingsOf(algorithms.raft, step) : [],
    );
    const { rows } = listings.find(({ handler }) => handler.id.startsWith('lead'));
    expect(rows.filter(takesEffect).map(({ line }) => line.id)).toEqual(['lead.indexes', 'leadForced.list']);
  });

  it.each([[[1]], [[3, 3]], [[3, 9]], [[]]])('is refused if it is %j', (voters) => {
    const trace = played(`${led()}crash S3`);
    expect(intervene(trace, { type: 'start', process: 3, voters }, trace.head.world.now).refusal).toBe('badVoters');
  });
});

describe('the story of a forced list', () => {
  const lagging = `${led()}isolate S3\nS1 set x 2\nrun 30ms\nS1 set y 3\nrun 30ms\n${force}`;
  const apart = `${alone}S3 set x 2\nrun settled\npartition S3 / S1 S2\nstart S1 S2\nrun 1s\n`;
  const erased = `${apart}restart S1 S2\nrun 1s\nheal\nrun 1s`;

  it('names the confirmed writes that the survivor lacks', () => {
    const lines = told(lagging);
    expect(lines).toContain(
      'S3 starts with itself as the only voter. | It lacks two confirmed writes: x = 2 and y = 3.',
    );
    expect(lines.at(-1)).toMatch(/^x = 2 was committed, but has been replaced\.$/);
  });

  it.each([
    ['has no answer', `${led()}isolate S1\nS1 set x 2\nrun 30ms\n`],
    ['is in its snapshot', `${led('servers: 3\nconfig: {snapshotAfter: 2}')}S1 set x 2\nS1 set x 3\nrun settled\n`],
  ])('does not miss a write that %s', (_, before) => {
    expect(told(`${before}${force}`).join('\n')).toContain('only voter. | It lacks no confirmed write');
  });

  it('ends with the risk if it lacks none, and offers the return of the others', () => {
    expect(told(alone).at(-1)).toMatch(/without the others.*Forcing a list does not check that/);
    const { next } = story.claims(played(alone)).at(-1);
    expect(told(`${alone}${next.commands.join('\n')}\nrun 1s`).at(-1)).toMatch(
      /^Two clusters accept writes.*majority of its own list/,
    );
  });

  it('tells the writes of both clusters', () => {
    const lines = told(`${apart}S3 set x 3\nrun 50ms\nS1 set x 4\nrun 50ms`).join('\n');
    expect(lines).toMatch(/x = 3 is committed.*x = 4 is committed/s);
  });

  it('says that etcd would reject the old server that deposes the survivor', () => {
    const lines = told(erased).join('\n');
    expect(lines).toMatch(/S3 no longer leads.*etcd would reject, has deposed S3/);
  });

  it('does not predict that an old server without a majority erases anything', () => {
    const lines = told(`${led('servers: 2')}crash S1 S2\nstart S1 with voters S1\nrun 1s\nstart S2\nrun 1s`);
    expect(lines).toContain(
      'S1 no longer leads. | You forced a list. An old server, which etcd would reject, has deposed S1.',
    );
    expect(lines.join()).not.toContain('erase');
  });

  it.each([2, 3])('names two leaders if %i servers each go on alone', (servers) => {
    const starts = [1, 2, 3].slice(0, servers).map((id) => `start S${id} with voters S${id}`);
    expect(told(`${led(`servers: ${servers}`)}crash all\n${starts.join('\n')}\nrun 1s`).at(-1)).toMatch(
      /^Two clusters accept writes: .* both lead/,
    );
  });

  it('does not call a win late if the newer term belongs to another list', () => {
    const lines = told(`${led()}crash S1 S2\nrun 1s\nrestart S3 with voters S3\nrun 1s\ncrash S3\nstart S1 S2\nrun 1s`);
    expect(lines.join('\n')).toMatch(/S2 restarts.*S[12] leads term 2\./s);
    expect(lines.join()).not.toContain('too late');
  });

  it.each([
    ['lacks nothing', 'servers: 3', 'crash S2\nrun 1s'],
    ['lacks a write', 'servers: 5', 'crash S2\nS1 set x 2\nrun 1s'],
    ['needs a snapshot', 'servers: 3\nconfig: {snapshotAfter: 2}', 'crash S2\nS1 set x 2\nS1 set x 3\nrun 1s'],
  ])('says once that etcd differs if it %s, and follows the old leader', (_, header, acts) => {
    const lines = told(`${led(header)}${acts}\nstart S2 with voters S2\nrun 1s`);
    expect(lines.filter((line) => line.includes('etcd'))).toEqual([
      'S2 follows S1, despite its forced list. | In etcd, the old members would exit instead, and S2 would be the whole cluster.',
    ]);
  });

  it('does not make each server of a longer list a cluster of its own', () =>
    expect(told(`${led('servers: 5')}restart S2 S3 with voters S2 S3\nrun 1s`).join()).toMatch(
      /follows S1.*etcd can force only a list of one/,
    ));

  it('does not speak of etcd if it follows a leader of its list', () =>
    expect(told(`${led()}crash S2\nrun 1s\nstart S2 with voters S1 S2\nrun 1s`).join()).not.toContain('etcd'));

  describe('if the old servers elect a leader in the same term', () => {
    const sameTerm = `${alone}S3 set x 2\nrun settled\nstart S1 S2\nrun until S1 leader\nrun 5ms\n`;

    it('does not call an entry replaced that the survivor keeps', () => {
      const lines = told(`${sameTerm}run 1s`).join('\n');
      expect(lines).toContain('Two different entries have index 3 and term 2.');
      expect(lines).not.toContain('replaced');
    });

    it('does not rule out a write of that leader', () => {
      const trace = played(`${sameTerm}S1 set x 3`);
      expect(story.receipts.truth(trace, toArray(trace.head.world.requests).at(-1)).fate).toBeNull();
    });
  });

  it.each([
    ['en', 56, 85],
    ['zh-CN', 22, 40],
  ])('fits the headline in %s', (language, claim, reason) => {
    const follows = `${led()}restart S2 with voters S2\nrun 1s`;
    const lines = [lagging, erased, follows].flatMap((text) => told(text, language)).map((line) => line.split(' | '));
    expect(lines.filter(([says, because = '']) => says.length > claim || because.length > reason)).toEqual([]);
  });
});
