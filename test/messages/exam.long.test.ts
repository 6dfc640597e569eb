import { describe, expect, test } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toArray } from '../../src/engine/kernel/vector';
import { toggleBlank } from '../../src/engine/messages/figure/picture';
import { pictureFile } from '../../src/engine/messages/figure/picture-file';
import { tableLines } from '../../src/engine/messages/figure/table';
import { currentTrace } from '../../src/engine/runs/selectors';
import { finish } from '../../src/engine/runs/work';
import { makeDiagram } from '../../src/features/share/ui/export/make-diagram';
import { clusterOf } from '../play/cluster';

function examOf(setup: string, commands: string) {
  const state = clusterOf(setup, `${commands}; run settled`).getState();
  const trace = currentTrace(state);
  const picture = (blanks, from = 0, language = 'en') =>
    makeDiagram(
      { range: 'steps', from: from + 1, to: trace.steps.length, title: '', blanks },
      { state, t: createTranslator(language) },
      new AbortController().signal,
    );
  const stepOf = async (text: string) => (await picture([])).labels.find((label) => label.text === text).step;
  return { picture, stepOf, lastAct: toArray(trace.interventions).at(-1).step };
}
const blanksOf = ({ look }) => [...look.blanks.keys()];
const write = ['servers: 3', 'S3 create /a; run settled; S3 create /b'] as const;
const transfer = ['protocol: two-phase-commit', 'C transfer 10'] as const;
const paxos = ['protocol: paxos', 'P1 propose x; run settled; P2 propose y'] as const;

describe('a blank', () => {
  test.each([
    ['ACK 1.1', write, ['own ACK 1.1']],
    ['ACK 1.0', write, ['own ACK']],
    ['COMMIT 1.2', write, ['commits 1.2']],
    ['LEADING', write, ['quorum for S3', 'FOLLOWING S3']],
    ['OK: /a', ['servers: 1; clients: {A: {}}', 'A create /a'], ['answers /a']],
    [
      'NodeCreated /a',
      ['servers: 1; clients: {A: {}}', 'A stat -w /a; run settled; A create /a'],
      ['watch of A fires'],
    ],
    ['commits #2', ['protocol: raft', 'S5 set x 1'], ['AppendEntries, term 1, commit 2']],
    ['Vote: no, term 1', ['protocol: raft', 'S5 set x 1'], ['voted S1', 'voted S5']],
    ['AppendEntries: success #2, term 1', ['protocol: raft', 'S5 set x 1'], []],
    ['Accept 2: x', paxos, ['must take x: highest report', 'Accepted 2: x', 'learns x', 'answers x']],
    ['Accepted 1: x', ['protocol: fast-paxos', 'P2 propose x'], ['learns x', 'answers x']],
    ['Accept 5: x, #1', ['protocol: multi-paxos; servers: 5', 'S5 propose x'], ['Accepted 5, #1', '#1 chosen: x']],
    ['Commit', ['protocol: paxos-commit', 'P1 transfer 10'], ['learns commit', 'commits', 'answers commit']],
    ['COMMIT', transfer, ['logs commit', 'answers commit']],
    ['ROLLBACK', ['protocol: two-phase-commit', 'C transfer 900'], ['aborts', 'logs abort', 'answers ABORTED']],
    ['doCommit', ['protocol: three-phase-commit', 'C transfer 10'], ['logs commit', 'answers commit']],
    ['deduct 2', ['protocol: saga', 'O order 2'], ['deducts 2, has 3', 'OK (deduct)']],
    ['Confirm: spend 2', ['protocol: tcc', 'O order 2'], ['logs confirm', 'spends 2', 'OK (Confirm)']],
  ])('for “%s” hides exactly the labels that give it away, in both languages', async (text, run, others) => {
    const { picture } = examOf(...run);
    const english = await picture([text]);
    expect(blanksOf(english).sort()).toEqual([text, ...others].sort());
    const { step, kind } = english.labels.find(({ blankKey }) => blankKey === text);
    const { blankKey } = (await picture([], 0, 'zh-CN')).labels.find(
      (each) => each.step === step && each.kind === kind,
    );
    expect(blanksOf(await picture([blankKey], 0, 'zh-CN'))).toHaveLength(others.length + 1);
  });

  test('is restored by a click on a label that it has hidden, also after “All”', async () => {
    const { picture } = examOf(...write);
    const some = ['ACK 1.1', 'UPTODATE'];
    expect(toggleBlank(await picture(some), some, 'own ACK 1.1')).toEqual(['UPTODATE']);
    const all = await picture('all');
    const rest = blanksOf(await picture(toggleBlank(all, 'all', 'ACK 1.1')));
    expect(blanksOf(all).filter((key) => !rest.includes(key))).toEqual(['own ACK 1.1', 'ACK 1.1']);
  });

  test('never hides that a link is slow', async () => {
    const { picture } = examOf('servers: 3', 'slow S1 S3 5x; S3 create /a');
    expect(finish(pictureFile(await picture('all')))).toContain('delay to S3 ×5');
  });
});

describe('the starting state of an exam', () => {
  test('has the roles, epochs, logs and cuts before its first step, and only an exam has it', async () => {
    const { picture, lastAct } = examOf('servers: 3', 'isolate S1; S3 create /<a>; run 50ms; S3 create /b');
    const exam = await picture('all', lastAct);
    expect(tableLines(exam.start).slice(1)).toEqual([
      'S1 | FOLLOWING | epoch 1 | empty | S2, S3',
      'S2 | FOLLOWING | epoch 1 | 1.1 (create /<a>) | S1',
      'S3 | LEADING | epoch 1 | 1.1 (create /<a>) | S1',
    ]);
    expect(finish(pictureFile(exam))).toContain('>1.1 (create /&lt;a&gt;)</text>');
    expect((await picture([], lastAct)).start).toEqual([]);
  });

  test('has the first roles of a run, unless they are blanks', async () => {
    const rowOf = async (...run) => tableLines((await examOf(...run).picture('all')).start)[1];
    expect(await rowOf('protocol: raft', 'S5 set x 1')).toBe('S1, S2, S3, S4, S5 | follower | term 0 | empty');
    expect(await rowOf(...write)).toBe('S1, S2, S3 | epoch 0 | empty');
  });

  test('has a request that is still open', async () => {
    const { picture, lastAct } = examOf(...paxos);
    expect(tableLines((await picture('all', lastAct + 1)).start)).toContainEqual(
      expect.stringMatching(/^P2 .* propose y$/),
    );
  });

  test('does not say whom a server votes for', async () => {
    const { picture, stepOf } = examOf(...write);
    const { start } = await picture('all', await stepOf('quorum for S3'));
    expect(tableLines(start)[1]).toBe('S1, S2, S3 | LOOKING | epoch 0 | empty');
  });

  test('settles a message in flight and a decision on its way to the disk, so they are no blanks', async () => {
    const zab = examOf(...write);
    const late = await zab.picture('all', (await zab.stepOf('PROPOSAL 1.2: create /b')) + 1);
    expect(finish(pictureFile(late))).toContain('>PROPOSAL 1.2');
    const commit = examOf(...transfer);
    const { labels } = await commit.picture([]);
    const lastSave = labels.findLast(({ text }) => text === 'logs commit').step;
    expect(blanksOf(await commit.picture('all', lastSave))).not.toContain('logs commit');
  });
});
