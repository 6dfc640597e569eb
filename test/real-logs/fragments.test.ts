import { describe, expect, it } from 'vitest';
import { findingsIn, jsonOn, leadersIn, storyOf, textsOf } from './incidents';

/** From the line with `first` up to the line with `last`, without that one. */
function between(text, first, last) {
  const lineWith = (words, from) => {
    const found = text.indexOf(words, from);
    if (found < 0) throw new Error(`no line has "${words}"`);
    return text.lastIndexOf('\n', found) + 1;
  };
  const start = first === null ? 0 : lineWith(first, 0);
  return text.slice(start, last === null ? undefined : lineWith(last, start));
}

const logWith = (incident, words) => Object.values(textsOf(incident)).find((text) => text.includes(words));
const endingsIn = ({ leaders }) => leaders.map(({ epoch, ended }) => `${epoch} ${ended}`);

describe('fragments of the logs of etcd', () => {
  const [second, third, fourth] = [2, 3, 4].map((term) =>
    logWith('etcd35-five-faults', `became leader at term ${term}`),
  );

  it('do not blame a leader that had stepped down long before the next election', async () => {
    const json = await jsonOn({ a: fourth, b: between(third, 'is starting a new election at term 4', null) });
    expect(endingsIn(json)).toContain('4 quorum-lost');
    expect(findingsIn(json)).not.toContain('silent 1b9d81eff8815fdc');
  });

  it('do not blame a leader for a timeout on one that they lack', async () => {
    const json = await jsonOn({
      a: between(second, 'higher term from ce77b9bd24aacb61 [term: 5]', null),
      b: between(fourth, 'is starting a new election at term 3', null),
      c: between(third, null, 'lost TCP streaming connection'),
    });
    expect([endingsIn(json)[0], findingsIn(json)]).toEqual(['2 unknown', ['no-quorum null']]);
  });

  it('do not blame a leader whose log begins after it has stopped leading', async () => {
    const json = await jsonOn({
      a: between(second, 'elected leader 1b9d81eff8815fdc at term 4', null),
      b: between(between(fourth, 'quorum is not active', null), 'is starting a new election', null),
      c: between(third, 'is starting a new election at term 4', null),
    });
    expect(findingsIn(json)).not.toContain('silent 1b9d81eff8815fdc');
  });

  it('do not take a handover for a timeout if they begin with the election', async () => {
    const texts = textsOf('written-etcd36-leader-stopped');
    const winner = logWith('written-etcd36-leader-stopped', 'received MsgTimeoutNow');
    const json = await jsonOn({
      a: between(between(winner, 'received MsgTimeoutNow', null), 'is starting a new election', null),
      b: Object.values(texts).find((text) => !text.includes('MsgTimeoutNow')),
    });
    expect(json.leaders[0].ended).toBe('unknown');
  });

  it('keep a line that has lost its stamp with its container', async () => {
    const text = [
      'a  | etcd[937]: sync duration of 3.2s, expected less than 1s',
      'b  | etcd[101]: 71a8e4f02c6d9b35 became follower at term 42',
    ].join('\n');
    expect(findingsIn(await jsonOn({ 'all.log': text }))).toEqual(['slow-disk null']);
  });
});

describe('fragments of the logs of ZooKeeper', () => {
  const later = (text) => text.replaceAll('2026-12-30', '2026-12-31');

  it.each(['LEADING - LEADER', 'Have quorum'])(
    'do not make the writer of the lines before "%s" the leader',
    async (words) => {
      const [follower, leader] = ['My id = 2', 'My id = 3'].map((id) => logWith('zk-wrong-address', id));
      const text =
        between(follower, null, 'FOLLOWING - LEADER') + later(between(leader, words, 'Dynamic reconfig feature'));
      expect(leadersIn(await jsonOn({ 'all.log': text }))).not.toContain('2 in 1');
    },
  );

  it('conclude no leader from votes that arrive after the sync', async () => {
    const [first, second] = ['My id = 1', 'My id = 2'].map((id) => logWith('zk-follower-wiped', id));
    const text = between(first, null, 'my state:FOLLOWING') + later(between(second, 'Notification:', 'n.sid:3'));
    expect(
      leadersIn(await jsonOn({ 'all.log': text.replace(/^.*(?:My id|accepting conn|Starting quorum).*$/gm, '') })),
    ).toEqual(['3 in 1']);
  });

  it('take no second server from a line that has lost its stamp', async () => {
    const [first, second] = ['[myid:1]', '[myid:2]'].map((id) => logWith('zk-trunc', id));
    const cut = second.slice(second.indexOf('2 is accepting connections'));
    const json = await jsonOn({ 'all.log': between(first, null, 'Exception when following') + cut });
    expect(findingsIn(json)).not.toContain('wrong-id 2');
  });

  it('do not give the id of a new process to the lines before its start', async () => {
    const text = between(
      logWith('zk-will-not-start', 'myid:7'),
      'Caused by: java.io.IOException: The current epoch',
      'My id 7 not in',
    );
    expect(findingsIn(await jsonOn({ a: text.replaceAll('myid:1', 'myid:') }))).toEqual(['bad-epoch null']);
  });

  describe('that end in the middle of a port', () => {
    const line = (id, second, message) => `2026-01-01 10:00:0${second},000 [myid:${id}] - WARN [main] - ${message}`;
    const listens = (port) => line(1, 0, `My election bind port: /10.0.0.1:${port}`);
    const dials = (port) => line(2, 1, `Cannot open channel to 1 at election address /10.0.0.1:${port}`);

    it('show no wrong address', async () => {
      expect(findingsIn(await jsonOn({ a: listens(3888), b: dials(38) }))).toEqual([]);
      expect(findingsIn(await jsonOn({ a: listens(38), b: dials(3888) }))).toEqual([]);
    });

    it('differ from a port that lacks a digit', async () => {
      const refused = `${dials(388)}\njava.net.ConnectException: Connection refused`;
      expect(findingsIn(await jsonOn({ a: listens(3888), b: refused }))).toEqual(['wrong-address 1']);
      const goesOn = `${listens(388)}\n${line(1, 1, 'LOOKING')}`;
      expect(findingsIn(await jsonOn({ a: goesOn, b: dials(3888) }))).toEqual(['wrong-address 1']);
    });
  });
});

it.each([
  ['a1 steps down.', 'raft2026/01/01 10:00:00 WARN: a1 stepped down to follower since quorum is not active'],
  [
    'S1 gives up the lead.',
    '2026-01-01 10:00:00,000 [myid:1] - INFO [QuorumPeer:Leader@1] - Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1] ]',
  ],
])('says first “%s” if a fragment lacks the election of that leader', async (says, line) => {
  const [headline] = (await storyOf(line, 'en')).split('\n## ');
  expect(headline).toContain(says);
  expect(headline).not.toContain('no fault that it knows');
});
