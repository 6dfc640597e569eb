import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { tell } from '../../src/engine/story/telling';
import { defaultTitle } from '../../src/engine/trace-formats/report/default-title';
import { sentencesText, summaryOf } from '../../src/engine/trace-formats/report/summary';
import { runOf } from '../receipts/runs';

function reported(setup: string, commands: string, language: 'en' | 'zh-CN' = 'en') {
  const run = { ...runOf(setup, commands), words: createTranslator(language) };
  return { run, range: { from: 0, to: run.trace.steps.length - 1 } };
}

function titleOf(...play: Parameters<typeof reported>): string {
  const { run, range } = reported(...play);
  return sentencesText(defaultTitle(run, range), run.words);
}

const twoPhase = 'protocol: two-phase-commit';
const raft = 'protocol: raft; servers: 3';
const heldBack = (to: string): string => `delay AppendEntries S1 -> ${to} by 10001us`;

describe('the default title of a report', () => {
  it.each([
    ['servers: 3', 'S3 create /a; run settled', /^A client asks S3: create \/a\. Write 1\.1 is committed\./],
    ['servers: 3', 'S3 create /a; run settled; crash S3; run settled', /^S3 dies\. S2 leads epoch 2\.$/],
    ['servers: 3', 'isolate S3; run 20s; heal; run settled', /^The network splits.* heals\. S2 leads epoch 2\.$/],
    [
      'servers: 3; clients: 1',
      'C1 create /a x; run 14ms; die S3; run 20s',
      /S2 leads\. “create \/a” got no answer, but it took effect\.$/,
    ],
    ['servers: 3; clients: 1', 'crash C1; run 40s', /^C1 dies\. The session of C1/],
    [
      raft,
      `S1 set x 1; ${heldBack('S2')}; ${heldBack('S3')}; run 4ms; die S1; run settled`,
      /^S1 loses power\. S. leads term 2\. “set x 1”/,
    ],
    [
      twoPhase,
      'C transfer 10; run 12ms; crash C; run 200ms; start C; run settled; C transfer 10; run settled',
      /^C dies\. C restarts\. The earlier “transfer 10” got no answer, and it was aborted\.$/,
    ],
    [
      'protocol: saga',
      'O order 1; crash O; run settled',
      /^O dies\. “buy one item” got no answer, and it was dropped\.$/,
    ],
    [
      'protocol: three-phase-commit',
      'C transfer 10; run until C sends PreCommit; crash C; run settled; crash P1',
      /^“Agreement \(AC1\)” is broken in step \d+\./,
    ],
    [
      'servers: 5',
      'crash leader; run settled; partition S1 / S2 S3 S4; run 1s',
      /^ZooKeeper, five servers: the leader crashes, then the network splits$/,
    ],
    [
      twoPhase,
      'crash C; pause P1; die P2; crash P3',
      /^Two-phase commit, three participants: the coordinator crashes, then P1 freezes, then P2 loses power, and one more fault$/,
    ],
  ])('with %s after %s is %s', (setup, commands, expected) => {
    expect(titleOf(setup, commands)).toMatch(expected);
  });

  it('lists the faults in Chinese too', () => {
    expect(titleOf('servers: 5', 'crash leader; run settled; isolate S1', 'zh-CN')).toBe(
      'ZooKeeper，5 台服务器：Leader 宕机 → 网络分区',
    );
  });
});

describe('the summary of a report', () => {
  it.each([
    [`${heldBack('S2')}; ${heldBack('S3')}; run 4ms`, 'Only the disk of S1 has “x = 1”.'],
    [`${heldBack('S3')}; run 9ms`, 'The disks of S1, S2 have “x = 1”.'],
  ])('hides the delays of a crash point, and says how far the write had got after %s', (commands, expected) => {
    const { run, range } = reported(raft, `S1 set x 1; ${commands}; die S1; run settled`);
    const acts = summaryOf(run, tell(run.trace, run.entry.story), range).flatMap(({ act }) => act ?? []);
    expect(acts.map(({ done }) => done.type)).toEqual(['request', 'die']);
    expect(run.words(acts[1].because)).toBe(expected);
  });
});
