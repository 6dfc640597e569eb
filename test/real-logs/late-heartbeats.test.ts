import { expect, it } from 'vitest';
import { excerptsIn, findingsIn, jsonOn, storyOf } from './incidents';

const late = 'failed to send out heartbeat on time';
const line = (message: string): string => `2026-01-01 10:00:05.000000 W | etcdserver: ${message}\n`;
const record = (fields: string): string =>
  `{"level":"warn","ts":"2026-01-01T10:00:05.000Z","caller":"etcdserver/raft.go:416","msg":"leader ${late}; took too long",${fields}}\n`;
const leads = '2026-01-01 10:00:00.000000 I | raft: a1 became leader at term 2\n';

it.each([
  line(`${late} (deadline exceeded for 712.9ms)`),
  line(`${late} (exceeded the 100ms timeout for 712.9ms)`),
  line(`${late} (exceeded the 100ms timeout for 712.9ms, to e337a53965c9eed8)`),
  `Jan 01 10:00:05 one etcd[1040]: ${late} (exceeded the 100ms timeout for 712.9ms)\n`,
  record('"heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"712.9ms"'),
  record('"heartbeat-interval":0.1,"expected-duration":0.2,"exceeded-duration":0.7129'),
])('says how late the heartbeats were in %s', async (text) => {
  expect(await storyOf(text, 'en')).toMatch(/^The leader sent heartbeats up to 0.7 s late/);
});

it.each([
  'exceeded the 100ms timeout for 19.02ms',
  'exceeded the 10ms timeout for 438.062µs',
  'exceeded the 1s timeout for 712ms',
  'deadline exceeded for 79.3ms',
])('has no finding for less than one interval: %s', async (words) => {
  expect((await jsonOn({ a: leads + line(`${late} (${words})`) })).findings).toEqual([]);
});

it('explains the line about the overload too, and gives way to a slow disk', async () => {
  const text =
    leads + line(`${late} (exceeded the 100ms timeout for 1.2s)`) + line('server is likely overloaded').repeat(2);
  const json = await jsonOn({ a: text });
  expect([findingsIn(json), json.unexplained]).toEqual([['late-heartbeats a1'], []]);
  expect(findingsIn(await jsonOn({ a: text + line('sync duration of 1.4s, expected less than 1s') }))).toEqual([
    'slow-disk a1',
  ]);
});

it.each(['en', 'zh-CN'])('names the election before the history, in %s', async (language) => {
  const [first] = (await storyOf(excerptsIn('single')['late-heartbeats.log'], language)).split('\n## ');
  expect(first).toMatch(/starts an election|触发选举/);
});
