import { describe, expect, it } from 'vitest';
import { readRows } from './typed-rows';

const logsIn = (text: string): readonly string[] => readRows(text).rows.map(({ words }) => words.join(' '));

describe('pasted rows', () => {
  it.each([
    '1 1 4\n1 2',
    '\ufeff1,1,4,\r\n\r\n1,2,,\r\n',
    '1;1;4\r1;2;',
    '(a) [1, 1, 4]\n(b) [1, 2]',
    'a) 1 1 4\nb. 1 2',
    'S1: 1\u00a01\u20094; s2: 1 2',
    'Ｓ１：【１，１，４】\n（ｂ）\u3000１、２',
    '索引 1 2 3\n服务器 1：1 1 4\n节点2 1 2',
    'Server 1 1 1 4\nFollower 2: 1 2',
    'leader 1 1 4\nfollower 1 2',
    'S1 (leader): 1 1 4\nlog[2] = {1, 2}',
    '1. 1 1 4\n2. 1 2',
    '\t1\t2\t3\nS1\t1\t1\t4\nS2\t1\t2\t',
    'leader\t1\t1\t4\nfollower\t1\t2',
    '1 2 3 4 5\n1 1 4\n1 2',
    '    7 8 9 <- position\nS1: 1 1 4\nS2: 1 2',
    '| Server | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 4 |\n| S2 | 1 | 2 | – |',
    'Figure 7\n1 2 3 LOG INDEX\nleader for term 8\n1 1 4\npossible followers\n(a)\n1 2',
    '面试题 5：谁当选？\nS1: 1 1 4\nS2: 1 2',
    '[[1,1,4],[1,2]]',
    'logs = {\n "a": [1, 1, 4],  # has 3\n "b": [1, 2], // (b) short\n}',
    '"S1","1","1","4"\n"S2","1","2"',
    '- (a) `1 1 4`\n- (b) `1 2`',
  ])('are the same in %j', (text) => {
    expect(logsIn(text)).toEqual(['1 1 4', '1 2']);
  });

  it.each([
    ['a log that counts', '1 2 3\n1 2', ['1 2 3', '1 2']],
    ['empty logs', 'S1:\nS2: (empty)\nS3: []\nS4: 1', ['', '', '', '1']],
    ['wrong entries', 'S1: l 1\nS2 1 x', ['l 1', '1 x']],
    ['a wrong first entry among rows without names', '1 1\nl 1\n1 2', ['1 1', 'l 1', '1 2']],
    ['empty cells', 'S1\t\t2:y\nS2\t1:x\t\t3:z', ['- 2:y', '1:x - 3:z']],
    ['ballots that count', '1: x\n2: y', ['1: x', '2: y']],
    ['zxids', 'server.1=0x100000003\nnode 1.2', ['0x100000003', '1.2']],
  ])('keep %s', (_, text, logs) => {
    expect(logsIn(text)).toEqual(logs);
  });

  it.each([
    'S2 is down',
    '(S2 died and never restarts)',
    'Now server 2 crashes. Who wins?',
    'S2 and S3 have failed.',
    '此时服务器2挂了。',
  ])('refuse %j unless the row says so too', (line) => {
    expect(readRows(`S1: 1\nS2: 1\nS3: down\n${line}`).refused).toMatchObject({
      line: 4,
      expected: 'rows.downInRow',
    });
    expect(readRows(`S1: 1\nS2 (down): 1\nS3: down\n${line}`).refused).toBeUndefined();
  });

  it.each(['# S2 is down', 'S2 is not down', 'S2 fails to win', 'S2 crashed and restarted', 'S2 宕机后重启'])(
    'skip %j',
    (line) => {
      expect(readRows(`S1: 1\nS2: 1\n${line}`)).toMatchObject({ refused: undefined, rows: [{}, { isDown: false }] });
    },
  );

  it('count as S1, S2 and so on if a sentence says who is down', () => {
    expect(readRows('1 1\n1 2\nS2 is down').refused).toMatchObject({ line: 3 });
  });

  it('end at their limit', () => {
    expect(readRows('word\n'.repeat(2002)).refused).toMatchObject({ line: 2001, expected: 'rows.fewerLines' });
  });

  it('list the lines that are no logs', () => {
    expect(readRows('index 1 2\nS1 1 1').skipped).toEqual(['index 1 2']);
  });
});

describe('a table from a data frame', () => {
  it.each([
    'server,myid,epoch,zxid\nnorth,1.0,2.0,17.0\nsouth,2.0,2.0,19.0',
    'server,myid,epoch,zxid\nnorth,1,2,17.0\nsouth,2,2,19.0',
    'server;myid;epoch;zxid\nnorth;1,0;2,0;17,0\nsouth;2,0;2,0;19,0',
    'server,zxid\nS1,8589934609.0\nS2,8589934610.0',
    'server,1,2,3\nS1,1.0,1.0,2.0\nS2,1.0,,',
  ])('is refused if its entries could be zxids: %j', (text) =>
    expect(readRows(text).refused).toMatchObject({ line: 2, expected: 'rows.wholeNumbers' }),
  );

  it('can have a point in its ids and epochs', () =>
    expect(readRows('server,myid,epoch,zxid\nnorth,1.0,2.0,17\nsouth,2.0,2.0,19')).toMatchObject({
      refused: undefined,
      rows: [{ id: 1, words: ['17'] }, { id: 2 }],
    }));

  it('differs from one with zxids that begin an epoch', () =>
    expect(readRows('server,epoch,zxid\nS1,2,2.0\nS2,1,1.0').refused).toBeUndefined());
});
