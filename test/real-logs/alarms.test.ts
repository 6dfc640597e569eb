import { describe, expect, it } from 'vitest';
import { logLimits } from '../../src/features/real-logs/model/limits';
import { observedRun } from '../../src/features/real-logs/model/play/observed-run';
import { fileReader, newCollection } from '../../src/features/real-logs/model/read/collector';
import { systems } from '../../src/features/real-logs/systems';
import { excerptsIn, jsonOn, read, reportOn, storyOf } from './incidents';

const single = excerptsIn('single');
const zk = (second, level, text) =>
  `2026-01-01 10:00:${String(second).padStart(2, '0')},000 [myid:1] - ${level} [main:QuorumPeer@1] - ${text}\n`;
const etcd = (second, level, text) =>
  `2026-01-01 10:00:${String(second).padStart(2, '0')}.000000 ${level} | etcdserver: ${text}\n`;
const leads = etcd(0, 'I', 'a1 became leader at term 2');
const groupsIn = async (text) => (await jsonOn({ a: text })).unexplained;

describe('a line that no diagnosis explains', () => {
  it.each([
    ['no-myid.log', 'fatal', 1, 'IllegalArgumentException: myid file is missing'],
    ['cannot-load.log', 'fatal', 1, 'Unable to load database on disk'],
    ['quorum-port.log', 'error', 8, '127.0.0.1:27933'],
    ['wiped-member.log', 'fatal', 1, 'tocommit(9) is out of range'],
  ])('comes before the history of %s', async (file, level, count, words) => {
    expect((await groupsIn(single[file]))[0]).toMatchObject({ level, count });
    for (const language of ['en', 'zh-CN']) {
      const story = await storyOf(single[file], language);
      expect(story.split('\n## ')[0]).toContain(words);
      expect(story).not.toMatch(/no fault that it knows|-logs\.[a-z]|\{\w+\}/);
    }
  });

  const peer = 'org.apache.zookeeper.server.quorum.QuorumPeer';
  const record = '{"level":"error","ts":"2026-01-01T10:00:00.000Z","caller":"wal/wal.go:1","msg":"It broke"}';
  it.each([
    `[2026-01-01 10:00:00,000] ERROR It broke (${peer})`,
    `2026-01-01 10:00:00,000 ERROR It broke (${peer}) [main]`,
    `2026-01-01T10:00:00,000+0000 [main] ERROR ${peer} - It broke`,
    `2026-01-01 10:00:00,000 ERROR ${peer}: It broke`,
    `ERROR [2026-01-01 10:00:00,000] ${peer}: It broke`,
    `10:00:00.000 [main] ERROR ${peer} - It broke`,
    `{"time":"2026-01-01T10:00:00.000Z","level":"ERROR","logger":"${peer}","message":"It broke"}`,
    JSON.stringify({ log: zk(0, 'ERROR', 'It broke'), stream: 'stdout' }),
    record,
    `Jan 01 11:00:00 host k3s[7]: ${record}`,
    JSON.stringify({ message: record }),
    '2026-01-01T10:00:00.000Z\terror\twal/wal.go:1\tIt broke',
  ])('is found in %s', async (line) => {
    expect(await groupsIn(line)).toMatchObject([
      { level: 'error', message: 'It broke', from: expect.stringContaining('01-01T10:00:00') },
    ]);
  });

  it('is quoted once with its innermost exception, also from two copies and without line breaks', async () => {
    const trace = 'java.lang.RuntimeException: outer\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: inner\n';
    const text = [1, 9].map((second) => zk(second, 'ERROR', `Cannot write /data/log.${second}`) + trace).join('');
    const group = {
      ids: ['1'],
      count: 2,
      cause: 'java.io.IOException: inner',
      from: '2026-01-01T10:00:01.000Z',
      to: '2026-01-01T10:00:09.000Z',
    };
    expect((await jsonOn({ a: text, b: text })).unexplained).toMatchObject([{ ...group, lines: ['a:1', 'a:4'] }]);
    expect(await groupsIn(text.replaceAll('\n', ' '))).toMatchObject([group]);
  });

  it('takes nothing from another program in the same file', async () => {
    const text = `zoo | ${zk(0, 'ERROR', 'It broke')}app | 2026-01-01 10:00:00,000 ERROR Other\napp | java.io.EOFException\nzoo | java.io.IOException`;
    expect(await groupsIn(text)).toMatchObject([{ message: 'It broke', cause: 'java.io.IOException' }]);
    expect((await read({ a: '2026-01-01 10:00:00,000 ERROR Other\npanic: other' })).ok).toBe(false);
  });

  it.each([
    ['', 'no-known-fault'],
    [etcd(5, 'W', 'odd'), 'no-known-fault'],
    [etcd(5, 'W', 'odd') + etcd(9, 'W', 'odd'), 'warned'],
    [etcd(5, 'E', 'odd'), 'alarmed'],
    [etcd(5, 'W', 'alarm CORRUPT raised by peer a1'), 'alarmed'],
    ['fatal error: out of memory', 'alarmed'],
    ['SIGBUS: bus error', 'alarmed'],
    [record.replace('error', 'dpanic'), 'alarmed'],
    [etcd(5, 'C', 'open /etc/ssl/etcd-client.crt: no such file'), 'alarmed'],
    [record.replace('"caller"', '"logger":"etcd-client","caller"'), 'no-known-fault'],
  ])('after an election, %j gives the verdict %s', async (text, kind) => {
    expect((await reportOn({ a: leads + text })).verdict.kind).toBe(kind);
  });

  it('ends a leadership if it is fatal, and stays out of the run', async () => {
    const report = await reportOn({ a: `${leads}${etcd(30, 'I', 'compacted')}panic: secret` });
    expect(report.reigns[0].ending.cause).toBe('unknown');
    expect(report.alarms).toMatchObject([
      { message: 'panic: secret', because: { id: 'real-logs.alarm.after', values: { from: '2026-01-01 10:00:30' } } },
    ]);
    const { entry, trace } = observedRun(report, systems[1]);
    expect(JSON.stringify(trace.setup) + entry.continued(trace)).not.toContain('secret');
  });

  it.each([
    ['C', 'failed to read the cluster'],
    ['E', 'failed to write to the WAL'],
  ])('does not pass with the next election: %s %s', async (level, message) => {
    const text = etcd(0, level, message) + etcd(9, 'I', 'raft.node: a1 elected leader a1 at term 3');
    expect(await groupsIn(text)).toMatchObject([{ message }]);
  });

  it.each([
    'etcd: member a1 has already been bootstrapped',
    'May 01 10:00:00 host systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE',
  ])('counts as the only line: %s', async (line) => {
    expect(await groupsIn(line)).toMatchObject([{ level: 'fatal' }]);
  });

  it('counts if it is a panic before any known line', async () => {
    expect(await groupsIn(`${etcd(0, 'I', 'name = a')}panic: bad page`)).toMatchObject([{ level: 'fatal' }]);
  });

  it.each([
    ['Unexpected exception\nEndOfStreamException: Unable to read additional data from client', 0],
    ['Cannot open channel to 2 at election address /10.0.0.2:3888\njava.net.ConnectException: Connection refused', 0],
    ['Cannot open channel to 2 at election address /10.0.0.2:3888\njavax.net.ssl.SSLHandshakeException: unknown', 1],
    ['Connection broken for id 2, my id = 1\njava.io.EOFException', 0],
    ['Connection broken for id 2, my id = 1\njava.io.IOException: Received packet with invalid packet: 9', 1],
  ])('depends on its exception: %j', async (text, groups) => {
    expect(await groupsIn(zk(0, 'WARN', text) + zk(5, 'WARN', text))).toHaveLength(groups);
    const synced = zk(9, 'INFO', 'Getting a diff from the leader 0x0');
    expect(await groupsIn(zk(0, 'WARN', text) + zk(5, 'WARN', text) + synced)).toHaveLength(groups);
  });

  it('is not displaced by a flood of different warnings, which takes bounded memory', async () => {
    const wordOf = (i) => String(i).replace(/\d/g, (digit) => 'abcdefghij'[digit]);
    const lines = [...Array.from({ length: 1000 }, (_, i) => etcd(0, 'W', wordOf(i))), etcd(1, 'C', 'last')];
    const collection = newCollection(systems);
    lines.forEach(fileReader(collection, 'a').take);
    expect(collection.alarms.sizes).toEqual({ fatal: 1, error: 0, warning: logLimits.seriesOfSource });
    const { alarms, notes } = await reportOn({ a: lines.join('') });
    expect([alarms[0].message, alarms.length]).toEqual(['last', logLimits.groups]);
    expect(notes.find(({ kind }) => kind === 'moreAlarms').says.values.count).toBe(1001 - logLimits.groups);
  });
});
