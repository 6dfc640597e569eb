import { describe, expect, it } from 'vitest';
import { timeOfDay } from '../../src/features/real-logs/model/calendar';
import { systems } from '../../src/features/real-logs/systems';
import { excerptsIn, findingsIn, jsonOn, leadersIn, reportOn, storyOf, textsOf } from './incidents';

const single = excerptsIn('single');
const eachLog = (texts, change) =>
  Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, change(text)]));
const without = (pattern) => (text) =>
  text
    .split('\n')
    .filter((line) => !pattern.test(line))
    .join('\n');
const logOf = (...lines) => lines.map((line) => `2026-01-01 ${line.replace(' ', '.000 INFO ')}\n`).join('');

describe('the logs of servers with one clock', () => {
  const texts = excerptsIn('one-clock');
  const clocksIn = async (logs) => (await jsonOn(logs)).servers.map(({ clockMs }) => clockMs);

  it('show no offset if one begins at a restart', async () => {
    expect(await clocksIn(texts)).toEqual([0, 0, 0]);
  });

  it('leave the offset unknown if the others end before that restart', async () => {
    expect(await clocksIn({ ...eachLog(texts, without(/ 06:03:[2-5]/)), 'z1.log': texts['z1.log'] })).toEqual([
      null,
      0,
      0,
    ]);
  });
});

describe('a gap in the logs', () => {
  const looks = 'New election. My id = 1, proposed zxid=0x0';
  const campaigns = 'a1 is starting a new election at term 4';
  it.each([
    ['of two days', single['gap.log']],
    ['between elections', logOf(`10:00:00 ${looks}`, `10:00:20 ${looks}`)],
    [
      'after an election',
      logOf(`10:00:00 ${looks}`, '10:00:01 FOLLOWING - LEADER ELECTION TOOK - 9', `10:00:20 ${looks}`),
    ],
    ['before a last line', logOf(`10:00:00 ${looks}`, '10:00:20 Established session')],
    ['between equal lines', logOf('10:00:00 Notification time out: 400', '10:01:30 Notification time out: 400')],
    ['of etcd', logOf(`10:00:00 ${campaigns}`, `10:01:00 ${campaigns}`, `15:00:00 ${campaigns}`)],
  ])('%s is no search for a leader', async (_, text) => {
    expect(findingsIn(await jsonOn({ a: text }))).toEqual([]);
  });

  it('does not let an earlier election begin an outage', async () => {
    const withHole = (text) =>
      text
        .split('\n')
        .filter((_, i, { length }) => i < 0.5 * length || i > 0.8 * length)
        .join('\n');
    const { outages } = await reportOn(eachLog(textsOf('zk35-five-faults'), withHole));
    const served = Date.parse('2026-12-30T23:32:17Z');
    expect(outages).not.toEqual([]);
    expect(outages.filter(({ from, to }) => from < served && served < to)).toEqual([]);
  });

  it('is no outage, and gets no all-clear', async () => {
    const texts = eachLog(textsOf('zk-leader-killed'), (text) =>
      text.replace(/(?<=Exception when following the leader).*/s, (rest) =>
        rest.replaceAll('2026-12-30', '2026-12-31'),
      ),
    );
    const { outages, verdict } = await reportOn(
      Object.fromEntries(Object.entries(texts).filter(([, text]) => text.includes('2026-12-31'))),
    );
    expect([outages, verdict.kind]).toEqual([[], 'gap']);
  });
});

describe('a lost connection of etcd', () => {
  const closedIn = async (texts) =>
    (await reportOn(texts)).moments
      .filter(({ said }) => said?.kind === 'closed')
      .map(({ id, at }) => `${timeOfDay(at)} ${id.slice(0, 4)}`);
  const texts = excerptsIn('rolling-restart');

  it.each([/^$/, /signal|stopping peer/, /signal|stopping peer|context canceled/])(
    'stops only the member that restarts, also without %s',
    async (pattern) => {
      expect(await closedIn(eachLog(texts, without(pattern)))).toEqual([
        '06:04:06 353f',
        '06:04:11 2d57',
        '06:04:16 9837',
      ]);
    },
  );

  it('says nothing about the peers of a member that shuts down', async () => {
    expect(await closedIn({ a: texts['m1.log'] })).toEqual(['06:04:11 2d57', '06:04:16 9837']);
  });

  it('stops nobody if both sides log it', async () => {
    const side = (own, peer) =>
      logOf(
        `10:00:00 raft.node: ${own} elected leader c3 at term 2`,
        `10:00:30 lost the TCP streaming connection with peer ${peer} (stream)`,
      );
    expect(await closedIn({ a: side('a1', 'b2'), b: side('b2', 'a1') })).toEqual([]);
  });
});

describe('a learner of etcd', () => {
  it('does not count for the majority, and stays a learner in the simulator', async () => {
    const { reigns, chapters } = await reportOn(excerptsIn('learner'));
    expect(reigns[0].ending.cause).toBe('closed');
    expect(systems[1].continued(chapters[1].cluster)).toContain('servers: 3\nlearners: 1');
  });

  it('counts after its promotion', async () => {
    const promoted = (text) => text.replace(/^(.*)\) learners=\((.*)$/m, '$&\n$1 $2');
    expect((await jsonOn(eachLog(excerptsIn('learner'), promoted))).leaders[0].ended).toBe('unknown');
  });
});

describe('a mismatch of cluster ids between two members', () => {
  it.each([
    ['the receiver, in JSON', single['other-cluster.log']],
    ['the receiver', logOf('10:00:00 request cluster ID mismatch (got 1f want 2e)')],
    [
      'the sender',
      logOf(
        '10:00:00 a1 became follower at term 1',
        '10:00:01 request sent was ignored (cluster ID mismatch: peer[b2]=1f, local=2e)',
      ),
    ],
  ])('blames neither in the log of %s', async (_, text) => {
    expect(findingsIn(await jsonOn({ a: text }))).toEqual(['wrong-id null']);
    expect(await storyOf(text)).toMatch(/^.*from another cluster/);
  });
});

describe('incomplete time stamps', () => {
  it('give way to the stamp of a JSON record', async () => {
    const a = '18:00:00 etcd1 | {"level":"info","ts":"2026-05-01T10:00:00.250Z","msg":"a1 became leader at term 2"}';
    expect((await jsonOn({ a })).leaders[0].from).toBe('2026-05-01T10:00:00.250Z');
  });

  it('are read without a date, and a note says so', async () => {
    expect(await storyOf(single['time-only.log'])).toMatch(/S3 leads epoch 1.*have no date/s);
  });

  it.each([
    ['midnight', '23:59:58.000 INFO', '00:00:03.000 INFO'],
    ['New Year', 'Dec 31 23:59:58 host etcd[1]:', 'Jan 01 00:00:03 host etcd[1]:'],
    [
      'two formats under syslog',
      'May 01 18:00:00 host etcd[1]: 2026-05-01 10:00:00.000000 I |',
      'May 01 18:00:05 host etcd[1]: raft2026/05/01 10:00:05 INFO:',
    ],
  ])('keep their distance across %s', async (_, first, second) => {
    const json = await jsonOn({ a: `${first} a1 became leader at term 2\n${second} a1 became leader at term 3\n` });
    expect(leadersIn(json)).toEqual(['a1 in 2', 'a1 in 3']);
    expect(Date.parse(json.leaders[1].from) - Date.parse(json.leaders[0].from)).toBe(5000);
  });
});

describe('files with one name', () => {
  it('keep enough of their folders', async () => {
    const slow = (id) => logOf(`10:00:00 fsync-ing the write ahead log in SyncThread:${id} took 4000ms`);
    const { findings } = await jsonOn({
      '/x/n1/log/zk.log': slow(1),
      '/x/n2/log/zk.log': slow(2),
      '/x/other.log': slow(3),
    });
    expect(findings.flatMap(({ lines }) => lines)).toEqual(['n1/log/zk.log:1', 'n2/log/zk.log:1', 'other.log:1']);
  });
});
