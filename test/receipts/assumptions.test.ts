import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { breaksAssumptions } from '../../src/engine/kernel/act';
import { isOutsideAssumptions } from '../../src/engine/kernel/assumptions';
import { rewind } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { fateSentence } from '../../src/engine/story/fate-sentences';
import { receiptOf } from '../../src/engine/story/receipts';
import { runOf } from './runs';

const raft = 'protocol: raft; servers: 3';

it('keeps a run with crashes, cuts and restarts inside the assumptions', () => {
  expect(isOutsideAssumptions(runOf(raft, 'crash S1; die S2; isolate S3; start S1').trace)).toBe(false);
});

it.each(['wipe S1', 'forget S1 vote', 'start S1 with voters S1'])('leaves the assumptions for good with %s', (act) => {
  const { trace } = runOf(raft, `crash S1; ${act}; run 1s; crash S2`);
  const { step } = toArray(trace.interventions).at(-2);
  const versions = [rewind(trace, step - 1), rewind(trace, step), trace];
  expect(versions.map(isOutsideAssumptions)).toEqual([false, true, true]);
});

/** The fates of the first request, from the last act that breaks an assumption to the end, without repeats. */
function fatesOf(setup, commands) {
  const { trace, entry } = runOf(setup, commands);
  const from = toArray(trace.interventions).findLast(({ act }) => breaksAssumptions(act)).step;
  const fates = toArray(trace.steps, from).map(
    ({ index }) => receiptOf(rewind(trace, index), entry, 0).fate?.type ?? 'open',
  );
  return fates.filter((each, i) => each !== fates[i - 1]);
}

const forced = 'start S2 with voters S2; run 1s; isolate S2';

it.each([
  [['open', 'tookEffect'], raft, `crash S2 S3; S1 set x 1; run 100ms; crash S1; ${forced}; start S1 S3; run 2s`],
  [['open'], 'servers: 3', `isolate S3; S3 create /a; run 100ms; crash all; ${forced}; start S3; run 1s`],
  [
    ['open'],
    'protocol: multi-paxos',
    'isolate S1; S1 propose x; run 1s; wipe S2; start S2; run 1s; leader propose y; run 100ms',
  ],
  [
    ['open', 'inconsistent'],
    'protocol: two-phase-commit; config: {cooperation: on}',
    'C transfer 1; run voted; pause C; run 20ms; wipe P3; start P3; run aborted; resume C; run 1s',
  ],
])('gives the fates %j to a write that can come back, with %s', (expected, setup, commands) => {
  expect(fatesOf(setup, commands)).toEqual(expected);
});

it('calls a write dropped once its last copy is gone, and a confirmed one lost once the leader lacks it', () => {
  const gone = `crash S2 S3; S1 set x 1; run 100ms; wipe S1; ${forced}`;
  const confirmed = `crash S2; S1 set x 1; run 100ms; crash all; ${forced}`;
  expect([gone, confirmed].map((each) => fatesOf(raft, each).at(-1))).toEqual(['dropped', 'lost']);
});

it.each([
  ['wipe O', 'en', '“buy 2 items” is partly lost: O lacks its part.'],
  ['wipe O S', 'en', '“buy 2 items” is partly lost: two processes lack it.'],
  ['wipe O', 'zh-CN', '“买 2 件”在 O 上的那份丢了。'],
])('says where an order is lost after %s, in %s', (wipe, language, expected) => {
  const { trace, entry } = runOf('protocol: saga', `O order 2; run settled; ${wipe}`);
  const words = createTranslator(language);
  expect(words(fateSentence(receiptOf(trace, entry, 0), words))).toBe(expected);
});

it('does not count a service as having lost an order that has not reached it', () => {
  const { trace, entry } = runOf('protocol: saga', 'O order 2; run applied S; wipe O');
  expect(receiptOf(trace, entry, 0).fate).toEqual({ type: 'partlyLost', name: 'O', count: 1 });
});
