import { describe, expect, it } from 'vitest';
import { jsonOf } from '../../src/features/real-logs/model/json';
import { systems } from '../../src/features/real-logs/systems';
import { excerptsIn, jsonOn, reportOn, storyOf } from './incidents';

const stamp = (second) => new Date(Date.UTC(2026, 0, 1, 10, 0, 0, second * 1000)).toISOString();
const text = (second, message, level = 'I') =>
  `${stamp(second).replace('T', ' ').replace('Z', '000')} ${level} | etcdserver: ${message}\n`;
const zap = (second, msg, fields) => `${JSON.stringify({ level: 'info', ts: stamp(second), msg, ...fields })}\n`;
const headOf = async (log, language) => (await storyOf(log, language)).split('\n## ')[0];
const joined = (logs) => Object.values(logs).join('');
const kindsIn = ({ findings }) => findings.map(({ kind, id }) => `${kind} ${id?.slice(0, 4)}`);
const changesIn = ({ moments }) =>
  moments.flatMap(({ id, said }) =>
    /added|removed|promoted|earner|turnedAway|rival/.test(said?.kind) ? `${said.kind} ${id.slice(0, 4)}` : [],
  );

const starts = (second, id, changes = '') =>
  text(second, `restarting member ${id} in cluster c1 at commit index 9`) +
  ['a1', 'b2', 'c3'].map((peer) => text(second + 0.1, `added member ${peer} [] to cluster c1`)).join('') +
  changes;
const ready = (second) => text(second, 'published {Name:m ClientURLs:[]} to cluster c1');
const follows = (second, id, leader, term = 2) =>
  text(second, `raft.node: ${id} elected leader ${leader} at term ${term}`);
const runs = (id) => starts(0, id) + follows(1, id, 'a1') + ready(1);
const removes = (second, peer) => text(second, `removed member ${peer} from cluster c1`);
const turnedAway = (second) => text(second, 'the member has been permanently removed from the cluster', 'E');

describe('a forced new cluster', () => {
  const logs = excerptsIn('forced');

  it.each([
    ['all logs', joined(logs)],
    ['its own log', logs['a.log']],
  ])('comes first with %s, and names only the members that it has removed', async (_, log) => {
    const [headline, reason] = (await headOf(log)).split('\n');
    expect(headline).toMatch(/^3dd6 was forced to start a new cluster, without (?:(?:b3fd|64bf|8c2a)[,.] ?){3}$/);
    expect(reason).toContain('confirmed writes can be missing');
    expect(await storyOf(log, 'zh-CN')).not.toMatch(/-logs\.[a-z]|\{\w+[,}]|nameless/);
  });

  it('ends the old reign, and continues with one server', async () => {
    const report = await reportOn(logs);
    expect(jsonOf(report).leaders.map(({ ended }) => ended)).toEqual(['removed', 'handover', null]);
    expect(systems[1].continued(report.chapters[1].cluster)).toContain('servers: 1\n');
  });

  it('is read from the lines of etcd 3.6, which mark earlier changes', async () => {
    const own = { 'local-member-id': 'a1' };
    const log =
      zap(0, 'forcing restart member', own) +
      zap(0.1, 'ignore already added member', { ...own, 'added-peer-id': 'b2' }) +
      zap(0.2, 'ignore already removed member', { ...own, 'removed-remote-peer-id': 'd4' }) +
      zap(9, 'removed member', { ...own, 'removed-remote-peer-id': 'b2' }) +
      zap(10, 'published local member to cluster through raft', own);
    expect(await headOf(log)).toMatch(/^a1 was forced to start a new cluster, without b2\./);
  });

  it.each(['etcd-tmp', 'tmp-etcd'])('is not the copy in %s that k3s opens at a start', async (folder) => {
    const own = { 'local-member-id': 'c3' };
    const forces = (second, name) =>
      zap(second, 'opened backend db', { path: `/k3s/server/db/${name}/member/snap/db` }) +
      zap(second + 0.1, 'forcing restart member', own) +
      zap(second + 0.2, 'removed member', { ...own, 'removed-remote-peer-id': 'a1' }) +
      zap(second + 1, 'raft.node: c3 elected leader c3 at term 3');
    const copy = zap(0, 'raft.node: c3 elected leader a1 at term 2') + forces(20, folder);
    const restarted = await reportOn({ c: copy + zap(23, 'restarting local member', own) });
    expect(kindsIn(restarted)).toEqual([]);
    expect(restarted.reigns).toMatchObject([{ id: 'a1', ending: null }]);
    const reset = await reportOn({ c: copy + forces(23, 'etcd') });
    expect(reset.findings).toMatchObject([{ kind: 'forced-cluster', at: Date.parse(stamp(23.1)) }]);
    const restored = forces(20, folder) + zap(22, 'c3 switched to configuration voters=(195)');
    expect(await headOf(restored + forces(23, 'etcd').replaceAll('c3', 'd4'))).toMatch(/^d4 was forced.* without a1\./);
  });

  it('does not take the restore of a snapshot for a new member', async () => {
    const restores = zap(20, 'added member', { 'local-member-id': '0', 'added-peer-id': 'd4' });
    const log = runs('a1') + restores + zap(21, 'forcing restart member', { 'local-member-id': 'd4' });
    expect(changesIn(await reportOn({ log }))).not.toContain('added d4');
  });

  it('names a member only at the forced start that has removed it', async () => {
    const forces = (second) =>
      text(second, 'forcing restart of member c3 in cluster c1 at commit index 9') + ready(second + 1);
    const log = runs('c3') + forces(20) + text(30, 'added member d4 [] to cluster c1') + forces(40);
    const story = await storyOf(log);
    expect(story).toContain('10:00:20.000  c3 was forced to start a new cluster, without a1, b2.');
    expect(story).toContain('10:00:40.000  c3 was forced to start a new cluster, without d4.');
  });

  it('keeps its leader when the old members elect another one', async () => {
    const forced = text(20, 'forcing restart of member c3 in cluster c1 at commit index 9');
    const report = await reportOn({
      a: runs('a1'),
      b: runs('b2') + text(40, 'b2 became leader at term 5'),
      c: runs('c3') + forced + follows(21, 'c3', 'c3', 3),
    });
    expect(report.reigns.at(-1)).toMatchObject({ id: 'c3', ending: null });
    expect(changesIn(report)).toContain('rival b2');
  });
});

describe('a planned change of the members', () => {
  it('replaces a dead leader, and is told once although two members replay it', async () => {
    const report = await reportOn(excerptsIn('replaced'));
    expect([report.verdict.kind, ...report.asides.map(({ kind }) => kind)]).toEqual([
      'removed',
      'outages',
      'no-known-fault',
    ]);
    expect(changesIn(report)).toEqual(['removed a2aa', 'added 9a61']);
    expect([...report.findings, ...report.alarms]).toEqual([]);
  });

  it.each(['all', 'a.log', 'd.log'])('ends the reign of a removed leader, with the logs: %s', async (name) => {
    const logs = excerptsIn('leader-removed');
    const report = await reportOn(name === 'all' ? logs : { a: logs[name] });
    expect(jsonOf(report)).toMatchObject({ findings: [], unexplained: [] });
    expect([report.verdict.kind, report.reigns[0].ending.cause]).toEqual(['removed', 'removed']);
    expect(report.moments.filter(({ said }) => ['closed', 'silent'].includes(said?.kind))).toEqual([]);
    expect(report.lastStates.get(report.reigns[0].id).role).toBe('removed');
  });

  it('has a learner until its promotion', async () => {
    const report = await reportOn(excerptsIn('promoted'));
    expect(changesIn(report)).toEqual(['addedLearner 5641', 'promoted 5641']);
    const following = report.moments.filter(({ id, change }) => id.startsWith('5641') && change?.role === 'follows');
    expect([following[0], following.at(-1)].map(({ change }) => change.isLearner)).toEqual([true, false]);
  });

  it('is not told if a slow replay shows one from before the logs', async () => {
    const log = starts(0, 'b2', removes(20, 'c3')) + follows(21, 'b2', 'a1') + ready(22);
    const report = await reportOn({ log });
    expect([changesIn(report), report.servers.map(({ id }) => id)]).toEqual([[], ['b2', 'a1']]);
  });

  it('is told as earlier if the only log catches up on it', async () => {
    const log = runs('b2') + starts(60, 'b2', removes(60.5, 'c3')) + follows(61, 'b2', 'a1') + ready(61);
    expect(await storyOf(log)).toMatch(/c3 is removed from the cluster\.\n +A member catches up/);
  });
});

describe('a removed member', () => {
  it('cannot show by its own log who removed it, or that its peers have stopped', async () => {
    const lost = text(29.9, 'failed to read c3 on stream Message (unexpected EOF)', 'E');
    const story = await storyOf(runs('b2') + lost + turnedAway(30));
    expect(story).toMatch(/^b2 was removed from the cluster\.\n.*Only the other logs show/);
    expect(story).not.toMatch(/connections of c3|no fault that it knows|Error on/);
  });

  it('gets a diagnosis if it is started again', async () => {
    const log = runs('b2') + removes(30, 'b2') + turnedAway(31);
    expect(kindsIn(await jsonOn({ log }))).toEqual([]);
    expect(kindsIn(await jsonOn({ log: log + starts(60, 'b2') + turnedAway(61) }))).toEqual(['removed-member b2']);
  });
});

describe('a member without its data', () => {
  it.each([
    text(30, 'member b2b2b2b2 has already been bootstrapped', 'C'),
    text(29, 'starting member b2b2b2b2 in cluster c1') + text(30, 'tocommit(9) is out of range [lastIndex(0)].', 'C'),
  ])('gets one diagnosis with its remedy: %j', async (log) => {
    const refusal = (second) =>
      text(
        second,
        'health check for peer b2b2b2b2 could not connect: dial tcp 192.0.2.2:2380: connection refused',
        'W',
      );
    expect(kindsIn(await jsonOn({ a: runs('a1') + refusal(31) + refusal(36), log }))).toEqual(['lost-data b2b2']);
    expect(await headOf(log)).toMatch(/^b2b2 has lost its data.*“member remove” and “member add”/s);
  });
});

describe('a member that starts empty without an error', () => {
  const refilled = (term) =>
    runs('b2') + text(30, 'starting member b2 in cluster c1') + follows(31, 'b2', 'c3', term) + ready(31);

  it('has lost its data, unless the whole cluster went back', async () => {
    expect(kindsIn(await jsonOn({ log: refilled(3) }))).toEqual(['lost-data b2']);
    expect(kindsIn(await jsonOn({ log: refilled(2) }))).toEqual(['went-back b2']);
  });
});

describe('a member that is back', () => {
  it('gets no all-clear while its port refuses connections', async () => {
    const { verdict, asides } = await reportOn(excerptsIn('wrong-port'));
    expect([verdict.kind, asides]).toEqual(['refusing', []]);
    expect(await headOf(excerptsIn('wrong-port')['a.log'])).toMatch(/1515 refused connections.*too short/s);
  });

  it('gets no all-clear after dozens of refusals', async () => {
    const refusal = (_, i) =>
      text(
        10 + i,
        'health check for peer b2b2b2b2 could not connect: dial tcp 192.0.2.2:2380: connection refused',
        'W',
      );
    const leaderLog = (length) =>
      follows(1, 'a1', 'a1') + Array.from({ length }, refusal).join('') + text(45, 'peer b2b2b2b2 became active');
    const kindWith = async (count) =>
      (await reportOn({ a: leaderLog(count), b: follows(46, 'b2b2b2b2', 'a1') })).verdict.kind;
    expect([await kindWith(3), await kindWith(30)]).toEqual(['no-known-fault', 'refused']);
  });

  it('has not stopped if it reconnects after a snapshot', async () => {
    const a = runs('a1') + text(30.05, 'failed to read b2 on stream Message (unexpected EOF)', 'E');
    const restored = text(30, 'b2 [commit: 12, lastindex: 12, lastterm: 2] restored snapshot');
    const b = runs('b2') + restored + text(30.2, 'peer a1 became active');
    expect((await reportOn({ a, b })).moments.filter(({ said }) => said?.kind === 'closed')).toEqual([]);
  });

  it('is not called lost in the log of a peer', async () => {
    expect(await headOf(excerptsIn('replaced')['c.log'])).not.toContain('no line shows a return');
  });

  it('gets one diagnosis for its expired certificate, with the lines of all logs', async () => {
    const report = await reportOn(excerptsIn('expired'));
    const json = jsonOf(report);
    expect([kindsIn(json), report.alarms]).toEqual([['bad-certificate 50b3'], []]);
    expect(report.findings[0].because.id).toContain('expired');
    expect(new Set(json.findings[0].lines.slice(0, 3).map((place) => place[0])).size).toBe(3);
  });
});

describe('a log that shows only a part of a change', () => {
  it('takes the changes before a repeated one for a replay, although the start is missing', async () => {
    const own = { 'local-member-id': 'a1' };
    const log =
      zap(0, 'added member', { ...own, 'added-peer-id': 'd4' }) +
      zap(0.1, 'removed member', { ...own, 'removed-remote-peer-id': 'd4' }) +
      zap(0.2, 'skipped removing already removed member', { ...own, 'removed-remote-peer-id': 'e5' }) +
      zap(9, 'raft.node: a1 elected leader b2 at term 2') +
      zap(20, 'removed member', { ...own, 'removed-remote-peer-id': 'c3' });
    expect(changesIn(await reportOn({ log }))).toEqual(['removed c3']);
  });

  it('knows the last lines of a removed member whose successor writes to the same file', async () => {
    const logs = (second, other = '') => ({
      a: runs('a1') + removes(10, 'c3') + text(30, 'added member d4 [] to cluster c1'),
      c: runs('c3') + turnedAway(second) + other + starts(31, 'd4') + follows(32, 'd4', 'a1'),
    });
    expect((await reportOn(logs(25))).alarms).toEqual([]);
    // Among the lines of a third member, only the time shows whose they are.
    expect((await reportOn(logs(10.1, follows(26, 'b2', 'a1')))).alarms).toEqual([]);
    expect((await reportOn(logs(25, follows(26, 'b2', 'a1')))).alarms).toHaveLength(1);
  });
});
