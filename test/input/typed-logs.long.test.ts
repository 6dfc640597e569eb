import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../src/cli/folder-fixture';
import { paste } from '../../src/engine/runs/start/paste';
import { answerTo } from '../command-line';
import { afterPaste, pasted, read } from '../scenarios/typed-start';

const explain = (text: string): ReturnType<typeof answerTo> =>
  answerTo(['explain', join(folderWith({ 'a.txt': text }), 'a.txt'), '--format', 'json']);

describe('ensemble explain with bare rows', () => {
  it.each([
    ['S1: 2\nS2: 2 2 3\nS3: 2 2 4', 'Raft', { canWin: ['S2', 'S3'], keptThrough: 2 }],
    ['[1:T1][2:T1][3:T3]\n[1:T1][2:T1][3:T2][4:T2]\n[1:T1]', 'Raft', { canWin: ['S1', 'S2'], keptThrough: 2 }],
    ['(myid=1, zxid=41)\n(myid=2, zxid=41)\n(myid=3, zxid=40)', 'ZooKeeper', { winner: 'S2' }],
    ['Server1: 1.5\nServer2: 1.5\nServer4: 1.7\nServer5: 1.6', 'S3 is down', { winner: 'S4' }],
    [
      '| server | myid | zxid |\n| alpha | 1 | 12 |\n| beta | 2 | 15 |\n| gamma | 3 | 14 |',
      'beta = S2',
      { winner: 'S2' },
    ],
    ['S1: 0x200001a2b\nS2: 0x3000f1a2f\nS3: 0x3000f1a30', 'ZooKeeper', { impossible: [], winner: 'S3' }],
    ['Acceptor 1: none\nAcceptor 2: (7, red)\nAcceptor 3: (7, red)', 'Paxos', { held: { value: 'red' } }],
    [
      '假设 Server2 宕机，投票为 (myid, ZXID)：\nServer1：(1, 123)\nServer3：(3, 122)',
      'S2 is down',
      { canWin: ['S1'] },
    ],
    ['host,myid,zxid\n1a-zk,1,5\n7-west-2,2,7\n3 east,3,6', '7-west-2 = S2', { winner: 'S2' }],
    ['The logs are S1: 1, S2: 1 2, and S3: 1 3. Who can win?', 'Raft', { canWin: ['S2', 'S3'] }],
    ['    10 11 12\nS1: 3\nS2: 3  3  4\nS3: 3  3  5', 'begin at index 10', { keptThrough: 11, canOccur: 'yes' }],
    ['A1: 3:x\nA2: 3:x\nA3: 1:y', 'Paxos', { held: { value: 'x' } }],
    ['A1: 1:x 2:y\nA2: 1:x\nA3: -', 'Paxos', { slots: [{ slot: 1 }, { slot: 2 }] }],
    ['Paxos\nS1: 3:x\nS2: 3:x\nS3: 1:y', 'Paxos', { held: { value: 'x' } }],
    ['Raft\nS1: 1:x\nS2: 1:x\nS3: 1:x', 'Raft', { keptThrough: 1 }],
    ['S1: 1 2\nS2: 1 1\nS3: 1 1', 'Raft', { keptThrough: 1 }],
    ['A1: 1 2\nA2: 1 1\nA3: 1 1', 'Raft', { keptThrough: 1 }],
    ['ZooKeeper\nS1: 8\nS2: 9\nS3: 7', 'ZooKeeper', { winner: 'S2' }],
    ['SID 1 2 3\nZXID 8 9 7', 'ZooKeeper', { winner: 'S2' }],
  ])('answers for %j', async (text, said, facts) => {
    const { status, output, errors } = await explain(text);
    expect([status, String(errors)]).toEqual([0, expect.stringContaining(said)]);
    expect(JSON.parse(output)).toMatchObject(facts);
  });

  it.each([
    ['S1: 1\n\nS2: 1 x\nS3: 1', 2, 'a.txt:3:1: found "x"'],
    ['S1: 1\nS2: 2 1\nS3: 1', 1, 'a.txt:2:'],
    ['S1: 1\nS2: 1 _ 2\nS3: 1', 1, 'cannot have a hole'],
    ['S1: [1]\nS2: [1][ ][2]\nS3: [1]', 1, 'a.txt:2:'],
    ['S1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1\nThe leader of term 2 has crashed.\nWho can win?', 2, 'Line 4'],
    ['S1: 1:x\nS2: 3:x\nS3: 4:y', 2, 'Write “Raft” or “Paxos”'],
    ['S1: 1\nS1: 1', 2, 'Line 2'],
  ])('names the line of a mistake in %j', async (text, expected, place) => {
    const { status, output, errors } = await explain(text);
    expect([status, output + errors]).toEqual([expected, expect.stringContaining(place)]);
  });

  it.each([
    ['3.6703', ['3.6700', '3.6701', '3.6702', '3.6703']],
    ['3.90599', ['3.6700', '3.6701..3.89999', ...Array.from({ length: 600 }, (_, i) => `3.${90000 + i}`)]],
  ])('names all writes that a TRUNC drops from a log up to %s', async (last, dropped) => {
    const { impossible, syncs } = JSON.parse((await explain(`S1: 3.6699\nS2: 3.6699\nS3: ${last}`)).output);
    expect(impossible).toEqual([]);
    expect(syncs).toContainEqual(expect.objectContaining({ leader: 'S2', learner: 'S3', mode: 'TRUNC', dropped }));
  });

  it('still warns of a gap that the user has typed', async () => {
    expect((await explain('S1: 3.6699 3.9000\nS2: 3.6699\nS3: 3.6699')).status).toBe(1);
  });

  it.each(['crash 7\nrun 5', 'leader sett x 1\nleader sett y 2', 'seed: 3\nservers: 5', '{\n"a": 1,\n"b": 2\n}'])(
    'does not take %j for logs',
    async (text) => {
      const { status, errors } = await explain(text);
      expect([status, String(errors)]).toEqual([2, expect.not.stringContaining('These rows')]);
    },
  );
});

describe('random rows', () => {
  it('give the same terms in every notation', async () => {
    const log = fc
      .array(fc.integer({ min: 1, max: 12 }), { minLength: 2, maxLength: 6 })
      .map((terms) => terms.toSorted((a, b) => a - b));
    const entry = fc.constantFrom('$', '[$]', '(#,$)', '<$, #>', '[#:T$]', '$:x', '($, x=#)', '{index: #, term: $}');
    const name = fc.constantFrom('S#: ', 'node # ', '服务器#：', '| Server# | ');
    const property = fc.property(fc.array(log, { minLength: 3, maxLength: 7 }), entry, name, (logs, form, label) => {
      const rows = logs.map(
        (terms, row) =>
          label.replace('#', `${row + 1}`) +
          terms.map((term, i) => form.replace('#', `${i + 1}`).replace('$', `${term}`)).join(' '),
      );
      expect(afterPaste('raft', rows.join('\r\n')).logs).toBe(logs.map((terms) => terms.join(' ')).join(' / '));
    });
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });

  it.each(['raft', 'zookeeper', 'multi-paxos'])(
    'leave a start of %s, a mistake or a refusal, and always a note',
    async (protocol) => {
      const piece = fc.constantFrom(
        ...'\n\n\n  ()[]|:,.="-0123x',
        'S1',
        'node 2',
        'zxid',
        'myid=',
        'epoch=',
        'T',
        'index',
        '4294967297',
      );
      const empty = pasted(protocol);
      const property = fc.property(fc.array(piece, { maxLength: 40, size: 'max' }), (pieces) => {
        const { draft, notes, rows } = paste(empty, pieces.join(''), 0);
        const { result, mistakes } = read(draft);
        expect([notes.length > 0, draft === empty, result === null]).toEqual([
          true,
          rows === undefined,
          mistakes.length > 0,
        ]);
      });
      await fc.assert(property, { seed: 1, numRuns: 150 });
    },
  );
});

it.each([
  ['zookeeper', '1.2 / 1.2 1.3 / 1.2 1.4'],
  ['raft', '2 / 2 3 / 2 4'],
])('three pasted logs of %s are a cluster of three', (protocol, logs) => {
  const said = expect.stringContaining('the cluster has 3 servers');
  expect(afterPaste(protocol, 'S1: 2\nS2: 2 3\nS3: 2 4')).toEqual({ logs, said });
});
