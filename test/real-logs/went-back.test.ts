import { describe, expect, it } from 'vitest';
import { eachLog, excerptsIn, findingsIn, jsonOn, leadersIn, reportOn, shifted, storyOn, textsOf } from './incidents';

const stamp = (second) => new Date(Date.UTC(2026, 0, 1, 10, 0, 0, second * 1000)).toISOString();
const line = (second, message) => `${stamp(second).replace('T', ' ').replace('Z', '000')} I | etcdserver: ${message}\n`;
const starts = (second, id, term, cluster = 'c1') =>
  line(second, `${term === 0 ? 'starting' : 'restarting'} member ${id} in cluster ${cluster} at commit index 9`) +
  line(second, `${id} became follower at term ${term}`);
const follows = (second, id, leader, term) =>
  line(second, `raft.node: ${id} elected leader ${leader} at term ${term}`) + line(second + 0.1, 'published {Name:m}');
const elects = (second, id, leader, term) =>
  line(
    second,
    `${id} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${leader} [logterm: 1, index: 3] at term ${term}`,
  ) + follows(second, id, leader, term);
const wins = (second, id, term) => line(second, `${id} became leader at term ${term}`) + follows(second, id, id, term);

const headOf = async (texts) => (await storyOn(texts)).split('\n## ')[0];
const backIn = async (texts) => findingsIn(await jsonOn(texts)).filter((each) => each.startsWith('went-back'));
/** The kinds of all sentences about going back, in the headlines and in the history. */
async function mentionsIn(texts) {
  const { verdict, findings, asides, moments } = await reportOn(texts);
  const all = [verdict, ...findings, ...asides, ...moments.map(({ said }) => said)];
  return [...new Set(all.map((said) => said?.kind))].filter((kind) => /went-back|rollback|disorder/.test(kind));
}

describe('a history that goes back', () => {
  it.each([
    ['zk-one-empty-one-behind', 'S3 went back to an older epoch', 1],
    ['zk-all-empty', 'The cluster’s history went back', 3],
    ['etcd-restored', 'The cluster’s history went back', 3],
    ['etcd-restored-new-token', '6889, cebc, 4f5b started in another cluster', 3],
  ])('comes first in %s, also with skewed clocks', async (name, headline, count) => {
    const texts = excerptsIn(name);
    expect((await headOf(texts)).split('\n')[0]).toBe(`${headline}, so confirmed writes can be missing.`);
    for (const seconds of [0, 3600]) {
      const { findings } = await jsonOn(eachLog(texts, (text, i) => shifted(text, i * seconds)));
      expect(findings.map(({ kind }) => kind)).toEqual(Array(count).fill('went-back'));
    }
  });

  it.each(['zk-all-empty', 'etcd-restored', 'etcd-restored-new-token'])(
    'shows in each log of %s alone',
    async (name) => {
      for (const text of Object.values(excerptsIn(name))) expect(await backIn({ text })).toHaveLength(1);
    },
  );

  it('shows in the log of the wiped voter alone', async () => {
    expect(await backIn({ a: excerptsIn('zk-one-empty-one-behind')['s3.log'] })).toEqual(['went-back 3']);
  });

  it.each(['zk-all-empty', 'etcd-restored'])(
    'has two reigns with one epoch in %s, also without the leader’s log',
    async (name) => {
      const all = Object.entries(excerptsIn(name));
      for (const logs of [all, all.slice(0, 2)]) {
        const [first, ...later] = leadersIn(await jsonOn(Object.fromEntries(logs)));
        expect(later).toEqual([first]);
      }
    },
  );

  it('shows in the log of a restored leader that follows another one in its own epoch', async () => {
    const json = await jsonOn({ a: excerptsIn('single')['two-leaders.log'] });
    expect([leadersIn(json), findingsIn(json)]).toEqual([['3 in 1', '3 in 2', '2 in 2'], ['went-back 3']]);
  });

  it('has no successor and no refused connections in a new cluster', async () => {
    const texts = excerptsIn('etcd-restored-new-token');
    expect(await storyOn(texts)).not.toMatch(/took over|refused|was lost/);
    const split = Object.entries(texts).flatMap(([name, text]) =>
      text.split(/^(?=.* 09:29:01.*restarting member)/m).map((part, i) => [`${name}.${i}`, part]),
    );
    expect(await backIn(Object.fromEntries(split))).toHaveLength(3);
  });

  it('names a member that votes before it has caught up, and not one that votes afterwards', async () => {
    const wiped = follows(1, 'b2', 'a1', 5) + starts(20, 'b2', 3);
    expect(await backIn({ b: wiped + elects(21, 'b2', 'c3', 6) })).toEqual(['went-back b2']);
    const harmless = { b: wiped + follows(21, 'b2', 'a1', 5) + elects(40, 'b2', 'c3', 6) };
    expect(await headOf(harmless)).toMatch(/^b2 went back from term 5 to term 3\./);
    expect(await backIn(harmless)).toEqual([]);
  });

  it('shows in the lines of the others if the earlier log is lost with the disk', async () => {
    const texts = excerptsIn('zk-one-empty-one-behind');
    const withS3 = texts['s2.log'].replace('[[1, 2]]', '[[2, 3]]');
    const [, later] = texts['s3.log'].split(/^(?=.*09:49:45,458)/m);
    expect(await backIn({ ...texts, 's2.log': withS3, 's3.log': later })).toEqual(['went-back 3']);
  });

  it('shows in two leaders of one term, and is left open where clocks can explain it', async () => {
    expect(await backIn({ a: wins(1, 'a1', 5), b: wins(60, 'b2', 5) })).toEqual(['went-back null']);
    expect(await mentionsIn({ a: wins(1, 'a1', 5), b: wins(60, 'b2', 2) })).toEqual(['disorder']);
  });
});

describe('no alarm about missing writes comes', () => {
  it('from a wiped follower that rejoins, although it is named', async () => {
    const texts = textsOf('zk-follower-wiped');
    for (const logs of [texts, { a: texts['zk-a.log'] }]) {
      const head = await headOf(logs);
      expect(head).toMatch(/^S1 went back from epoch 1 to epoch 0\.\n.*caught up from a leader/);
      expect(head).not.toContain('can be missing');
    }
  });

  const stretch = (text, from, to) => {
    const lines = text.split('\n');
    return `${lines.slice(from * lines.length, to * lines.length).join('\n')}\n`;
  };
  const pieces = (texts, ...bounds) =>
    Object.fromEntries(
      Object.entries(texts).flatMap(([name, text]) =>
        bounds.map((ends, i) => [`${name}.${i}`, stretch(text, ...ends)]),
      ),
    );
  describe.each([
    ['ZooKeeper', textsOf('zk-leader-killed')],
    ['etcd', excerptsIn('rolling-restart')],
    ['a lagging cluster', textsOf('zk-five-lagging')],
  ])('from the logs of %s', (_, texts) => {
    it.each([
      ['skewed clocks', () => eachLog(texts, (text, i) => shifted(text, (1 - i) * 28_800))],
      ['rotated files, the newest first', () => pieces(texts, [0.5, 1], [0, 0.5])],
      ['files that overlap', () => pieces(texts, [0.25, 1], [0, 0.75])],
      ['the same lines twice', () => eachLog(texts, (text) => text + text)],
    ])('with %s', async (_, changed) => {
      expect(await mentionsIn(changed())).toEqual([]);
      expect((await jsonOn(changed())).findings).toEqual((await jsonOn(texts)).findings.map(() => expect.anything()));
    });
  });

  const [first, second] = [starts(3600, 'a1', 2) + wins(3601, 'a1', 3), starts(0, 'a1', 3) + wins(1, 'a1', 4)];
  it.each([
    ['a clock that jumps back', { a: first + second }],
    ['rotated files without a date', eachLog({ first, second }, (text) => text.replaceAll('2026-01-01 ', ''))],
    [
      'a term that was logged and not saved',
      { a: line(1, 'raft.node: b2 elected leader a1 at term 5') + starts(9, 'b2', 4) + elects(10, 'b2', 'c3', 6) },
    ],
    [
      'a new member in the file of an old one',
      { a: starts(0, 'a1', 4) + follows(1, 'a1', 'c3', 5) + starts(20, 'b2', 0) + elects(21, 'b2', 'c3', 6) },
    ],
    [
      'a second cluster beside the first',
      {
        a: starts(0, 'a1', 1) + wins(1, 'a1', 2) + line(60, 'compacted'),
        b: starts(20, 'b2', 0, 'c2') + wins(21, 'b2', 2),
      },
    ],
  ])('from %s', async (_, texts) => {
    expect(await backIn(texts)).toEqual([]);
  });
});
