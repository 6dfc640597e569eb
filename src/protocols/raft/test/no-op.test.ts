import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { allListings } from '../../../engine/story/listing';
import { receiptOf } from '../../../engine/story/receipts';
import { saidIn } from '../../shared/test/said';
import { algorithms } from '../algorithm';
import { raftEntry } from '../entries';
import { explanations } from '../explain';
import { played } from './played';
import { toldRun } from './story/told-run';

const t = createTranslator('en');
const setup = (config = '') =>
  `protocol: raft\nservers: 3\ntiming: {latency: 5ms, disk: 1ms}\nconfig: {noOp: off, ${config}}`;
const elect = (name) => `timer ${name} electionTimeout in 0ms\nrun until ${name} leader\nrun settled`;
const first = `run 1ms\n${elect('S1')}`;
const second = (wait) => `${first}\nS1 set x 1\nrun ${wait}\ncrash S1\nrun 10ms\n${elect('S2')}`;
/** All disks have x = 1, but S1 has died before it could commit it. */
const inherited = second('8ms');

const run = (commands, config) => played(`---\n${setup(config)}\n---\n${commands}`);
function reasonsIn(commands, config) {
  const { trace, claims } = saidIn(setup(config), commands);
  expect(toldRun(trace).problems).toEqual([]);
  return claims.map(({ because }) => t(because ?? ''));
}

describe('a leader without the empty entry', () => {
  it('commits an old entry only with the next write, and the story says why', () => {
    const written = `${inherited}\nrun 1s\nexpect S3 log 1\nexpect committed 0\nS2 set y 2\nrun settled\nexpect S3 value x 1`;
    expect(receiptOf(run(inherited), raftEntry, 0).fate).toBeNull();
    expect(receiptOf(run(written), raftEntry, 0).fate).toEqual({ type: 'tookEffect' });
    expect(reasonsIn(written)).toContain('It adds no empty entry, so x = 1 stays uncommitted until the next write.');
  });

  it('does not know what its predecessor has committed', () => {
    const hidden = `${first}\nS1 set x 1\nrun until committed 1\ndie S1\nrun 10ms\n${elect('S2')}`;
    expect(reasonsIn(hidden).at(-1)).toBe('With no empty entry, only a write tells it that x = 1 is committed.');
  });

  it.each([
    ['S2', 'reads: read-index'],
    ['S3', 'reads: read-index'],
    ['S2', 'reads: lease'],
  ])('lets a read at %s wait for the next write, with %s', (server, config) => {
    const asked = `${inherited}\n${server} get x\nrun settled\nrun 400ms\nexpect request 2 pending`;
    const reason = 'The read waits for a write: S2 must first commit an entry of its own term.';
    const trace = run(asked, config);
    const about = { type: 'request', id: 1 };
    expect(t(explanations.raft.explainer.answer(trace, trace.head.world, { about })[0].sentence)).toBe(
      'The read waits for the next write.',
    );
    expect(reasonsIn(asked, config)).toContain(reason);
    run(`${asked}\nS2 set y 2\nrun settled\nexpect request 2 ok`, config);
  });

  it('refuses a change of the members until a write is committed', () => {
    const asked = `${inherited}\nS2 remove S1\nexpect request 2 error BUSY`;
    expect(reasonsIn(asked).at(-1)).toBe(
      'It must first commit an entry of its own term, and has none until the next write.',
    );
    run(`${asked}\nS2 set y 2\nrun settled\nS2 remove S1\nrun settled\nexpect request 4 ok`);
  });

  it('settles although a follower keeps a longer log, and tells of its loss with the next write', () => {
    const longer = `${first}\nisolate S1\nS1 set x 1\nrun 8ms\ncrash S1\nheal\n${elect('S2')}`;
    run(`${longer}\nstart S1\nrun settled\nexpect S1 term 2\nexpect S1 log 1`);
    expect(reasonsIn(`${longer}\nS2 set y 2\nrun settled`).at(-1)).toBe('The uncommitted write x = 1 is lost.');
  });

  it('has that line struck out in the view Algorithm', () => {
    const { rows } = allListings(algorithms.raft, run(first).head.world).find(({ handler }) => handler.id === 'lead');
    expect(rows.filter(({ isStruck }) => isStruck).map(({ line }) => line.id)).toEqual(['lead.noOp']);
  });

  it('is in a setup only if it is asked for, so that old links keep their checksums', () => {
    const { readSetup, writeSetup } = raftEntry.dialect;
    const [on, off] = ['on', 'off'].map((noOp) => readSetup({ config: { noOp } }).value);
    expect(JSON.stringify([on, writeSetup(on)])).not.toContain('noOp');
    expect(writeSetup(off).config.noOp).toBe('off');
  });
});
