import { processId } from '../../../../engine/kernel/ids';
import { seeded } from '../../../../engine/kernel/random';
import { slice } from '../../../../engine/kernel/vector';
import { rebalanced } from '../../model/client/hosts';
import { bucketOf } from '../../model/server/tracker';
import { digestOf } from '../../model/tree/acl';
import { clientIn, ensembleWith, open, play, secondsOf } from './ensemble';
import { bytes } from './errors';
import { outside, type Row, rowOf } from './report';
import { times, vectorsWith } from './vector';

const on = (server: number, more: object = {}) => ({ servers: [server], ...more });
const localSessions = (upgrades: boolean) =>
  vectorsWith({
    clients: { A: on(1), B: on(2) },
    config: { localSessionsEnabled: true, localSessionsUpgradingEnabled: upgrades },
  });

/** Group F. */
export function sessionVectors(): readonly Row[] {
  const vector = vectorsWith({ clients: { A: on(1, { timeout: '4s' }), B: on(3) } });
  const local = localSessions(true);
  const limits = { minSessionTimeout: 20_000, maxSessionTimeout: 240_000 };
  const asking = { A: { timeout: '120s' }, B: { timeout: '10s' }, C: { timeout: '480s' } };
  const expiry = ['pause A', 'run sessionClosed', 'run 5s', 'S2 srvr => ~Zxid: 0x100000003'];
  return [
    vector('F01', 'an expired session is closed once, and stays closed', [
      ...expiry,
      'resume A',
      'run expired A',
      'A get / => SESSIONEXPIRED',
      'S2 srvr => ~Zxid: 0x100000003',
    ]),
    vector('F02', 'the leader forgets an expired session', [...expiry, 'S2 dump => ~Session Sets (1)/(1)']),
    vector('F04', 'a learner lets the leader decide about an unknown session', [
      'A connect -session 0xdeadbeef &',
      'run until S2 receives REVALIDATE',
      'run 20ms',
      'A events => Closed, Expired',
    ]),
    local('F05', 'the leader accepts a local session of another server', [
      'A create /a',
      'S2 mntr => ~zk_global_sessions\t0',
    ]),
    local('F07', 'a local session of the leader, before and after its upgrade', [
      'B create /a',
      'B create -e /b',
      'B create /c',
      'S2 mntr => ~zk_global_sessions\t1',
    ]),
    vector('F08', 'without local sessions, the leader knows all', [
      'A create /a',
      ...['0x300000000000002', '0x200000000000002'].flatMap((id) => [
        `B connect S2 -session ${id}`,
        'run 20ms',
        'B create /b => SESSIONEXPIRED',
      ]),
    ]),
    vectorsWith({ clients: asking, config: limits }, ['A', 'B', 'C'])('F10', 'limits of the timeout', [
      'A facts => timeout=120000',
      'B facts => timeout=20000',
      'C facts => timeout=240000',
    ]),
    vectorsWith({ clients: { A: on(1), B: on(1), C: on(1), D: on(1) }, config: { maxClientCnxns: 3 } }, [
      'A',
      'B',
      'C',
      'D',
    ])('F11', 'three connections from one address', [
      ...['A', 'B', 'C'].map((name) => `${name} facts => state=CONNECTED`),
      'D facts => state=CONNECTING',
    ]),
    vector('F13', 'another handle takes over a session and closes it', [
      ...['A create -e /e x', 'pause A', 'B connect -session $A -wrongPassword', 'B get /e => SESSIONEXPIRED'],
      ...['B connect -session $A', 'B get /e => x', 'B close', 'B get /e => SESSIONEXPIRED'],
      ...['B connect', 'B get /e => NONODE'],
    ]),
    vector('F14', 'the old handle cannot write after a move', [
      'B connect -session $A',
      'B set / x',
      'A set / y => CONNECTIONLOSS',
      'B get / => x',
    ]),
    rowOf(
      'F16',
      'buckets of expiry',
      { buckets: [6000, 4000, 6000] },
      { buckets: [1000 + 3000, 999 + 3000, 4000].map((time) => bucketOf(time, 2000)) },
    ),
    outside('F17', 'polling the queue of buckets', 'each session has a timer here, so nothing polls'),
    vector('F19', 'a client that is ahead of a server', [
      'cut S1 S2',
      'B create /a',
      'B reconnect S1 &',
      'run clientRefused S1',
      'B facts => server=null',
    ]),
    reportedSessions(),
  ];
}

/** Group I, without `multi`, and group L. */
export function clientVectors(): readonly Row[] {
  const vector = vectorsWith({});
  const readOnly = (localSessionsEnabled: boolean) =>
    vectorsWith(
      { clients: { A: on(1, { readOnly: true }) }, config: { readOnlyMode: true, localSessionsEnabled } },
      [],
    );
  const alone = ['S2 create /test x', 'crash S2 S3', 'run 3s', 'start A', 'run 20ms'];
  const [withLocal, withoutLocal] = [readOnly(true), readOnly(false)];
  const states = (...expected: readonly string[]) => expected.map((state, i) => `expect request ${i + 1} ${state}`);
  const upgrading = localSessions(true);
  const rounds = vectorsWith({ clients: { A: { servers: [1, 3], shuffle: false } } }, ['A']);
  return [
    vector(
      'I13',
      'reads pass until their session has an open write',
      [
        ...[
          'pause S2',
          'A get / &',
          'A set / x &',
          'A get / &',
          'B get / &',
          'B get / &',
          'B set / y &',
          'B get / &',
          'run 100ms',
        ],
        ...states('ok', 'pending', 'pending', 'ok', 'ok', 'pending', 'pending'),
      ],
      'with two sessions',
    ),
    vector('I14', 'reads wait for the commit of an earlier write', [
      ...[
        'pause S2',
        'A set / x &',
        ...times(4, () => 'A get / &'),
        'run 100ms',
        ...states(...times(5, () => 'pending')),
      ],
      ...['resume S2', 'run 20ms', ...states(...times(5, () => 'ok')), 'S1 srvr => ~Outstanding: 0'],
    ]),
    withLocal('I16', 'a multi on a read-only server', [
      ...alone,
      'A get /test => x',
      'A multi set /test y ; create /node => NOTREADONLY',
    ]),
    withoutLocal(
      'I17',
      'a read-only server opens no global session',
      [...alone, 'run 3s', 'A facts => state=CONNECTING'],
      'I16 has the half with local sessions',
    ),
    localSessions(false)('I19', 'local sessions without upgrades', [
      'A create /a x',
      'A create -e /e => EPHEMERALONLOCALSESSION',
      'A reconnect S3',
      'run 20ms',
      'A get /a => SESSIONEXPIRED',
      'B get /a => x',
    ]),
    upgrading('I20', 'an ephemeral znode upgrades a local session', [
      'A create -e /e',
      'A reconnect S3',
      'A stat /e => ephemeralOwner=$A',
      'A facts => server=3',
      'A close',
      'B stat /e => NONODE',
    ]),
    upgrading('I22', 'a persistent znode does not', ['A create /a', 'S2 srvr => ~Zxid: 0x100000001']),
    vector('I23', '301 calls without waiting', [
      ...[...times(100, (i) => `A create /test${i} &`), 'A sync /test &', ...times(100, (i) => `A delete /test${i} &`)],
      ...[...times(99, () => 'A ls / &'), 'A ls / => zookeeper', ...states(...times(301, () => 'ok'))],
    ]),
    rounds('L01', 'a client goes round its servers', [
      'A facts => server=1',
      ...[3, 1].flatMap((server) => ['A reconnect', 'run 20ms', `A facts => server=${server}`]),
    ]),
    pauses(),
    ...newLists(),
    rounds('L05/client', 'a client leaves a server that is not on its new list', [
      ...['A updateServerList S1,S3', 'A events =>', 'A updateServerList S2,S3', 'run 20ms', 'A facts => server=2'],
      'A events => Disconnected, SyncConnected',
    ]),
    outside('L07', 'an unknown type of request', bytes),
    outside('L08', 'the counter of calls rolls over', 'a run is too short for 2^31 calls'),
    vector(
      'L10',
      'stat on a leader',
      ['Clients:', 'Zookeeper version:', 'Node count:', 'Mode: leader', 'Proposal sizes last/min/max:'].map(
        (text) => `S2 stat => ~${text}`,
      ),
    ),
    vectorsWith({ clients: { A: on(1), B: on(1) } })('L11', 'the summary of watches', [
      ...['A addWatch /a', 'A addWatch /b', 'B addWatch /b', 'B addWatch /c'],
      'S1 wchs => ~2 connections watching 3 paths\nTotal watches:4',
    ]),
  ];
}

/** Two vectors of group D, and what a real ensemble shows with `reconfigEnabled`. */
export function reconfigVectors(): readonly Row[] {
  const config = { reconfigEnabled: true, superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=' };
  const admin = 'A addauth digest super:test';
  const ann = (letters: string) => `A setAcl /zookeeper/config digest:${digestOf('ann:x')}:${letters}`;
  const disabled = vectorsWith({})('D26/off', 'reconfiguration is off', ['A reconfig -remove 3 => RECONFIGDISABLED']);
  return [
    vectorsWith({ servers: 5, clients: { A: on(1) }, config }, ['A'])('D25', 'servers are removed and added', [
      ...[admin, 'crash S3 S5', 'run settled', 'A reconfig -remove 3,5', 'crash S2', 'run settled', 'A create /a'],
      ...['A reconfig -add 3,5 => NEWCONFIGNOQUORUM', 'start S2', 'run settled'],
      ...[
        'A reconfig -add server.3=127.0.0.1:28883:38883:observer,5',
        'start S3 S5',
        'run settled',
        'expect S3 observing',
        'expect S5 following',
      ],
    ]),
    disabled,
    vectorsWith({ config })(
      'D26/first',
      'the first members have the zxid of the first leader, also after an election',
      [
        ...['A config => ~version=100000000', 'B config -s => ~mZxid = 0x100000000', 'S2 conf => ~version=100000000'],
        ...[
          'restart S1 S2 S3',
          'run settled',
          'B config => ~version=100000000',
          'S2 config => ~version=100000000',
          admin,
        ],
        ...['A reconfig -v 0 -remove 3 => BADVERSION', 'A reconfig -v 100000000 -remove 3'],
      ],
    ),
    vectorsWith({ servers: 5, config })('D26', 'who may reconfigure', [
      ...[
        'B reconfig -remove 5 => NOAUTH',
        admin,
        'A reconfig -remove 5',
        'B addauth digest ann:x',
        'B reconfig -remove 4 => NOAUTH',
      ],
      ...[ann('r'), 'B reconfig -remove 4 => NOAUTH', ann('w'), 'B reconfig -remove 4'],
    ]),
  ];
}

function reportedSessions(): Row {
  const start = play(open(ensembleWith({ clients: { A: on(1) } }), 'A'), 'run until S1 sends PING', 'run 10ms');
  const run = play(start, 'A get /', 'A get /', 'pause A', 'run 2s');
  const reports = [...slice(run.trace.steps, start.trace.steps.length)].flatMap(({ occurrence }) => {
    const event = occurrence.type === 'event' ? occurrence.event : null;
    return event?.kind === 'message' && event.from === 1 && event.message.type === 'PING'
      ? [event.message.touched]
      : [];
  });
  return rowOf(
    'F20',
    'a learner reports each session once',
    { reports: [[clientIn(run, 'A').session], []] },
    { reports },
  );
}

/** Before each attempt, a client also pauses at random for less than a second. */
function pauses(): Row {
  let run = play(open(ensembleWith({ clients: { A: { servers: [1, 3], shuffle: false } } }), 'A'), 'crash S1 S3');
  const seconds = [1, 2, 3, 4].map(() => {
    const before = secondsOf(run);
    run = play(run, 'run until A timer reconnect');
    return Math.floor(secondsOf(run) - before);
  });
  return rowOf('L02', 'it pauses for a second after a whole round', { seconds: [0, 1, 0, 1] }, { seconds });
}

/** These need more clients or servers than a test can run, so they call the function that the client uses. */
function newLists(): readonly Row[] {
  const hosts = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => processId(from + i));
  const growing = { before: hosts(1, 9), after: hosts(1, 10), current: processId(1) };
  const moves = Array.from({ length: 10_000 }, (_, i) => rebalanced(growing, seeded(i, 'client'))).filter(Boolean);
  const order = rebalanced({ before: hosts(1, 4), after: hosts(3, 12), current: processId(1) }, seeded(0, 'client'));
  return [
    rowOf(
      'L04',
      'a tenth of the clients moves to a tenth server',
      { percent: 10, to: [10] },
      { percent: Math.round(moves.length / 100), to: [...new Set(moves.map((each) => each?.[0]))] },
    ),
    rowOf('L05', 'a client tries the new servers first', { order: [...hosts(5, 12), ...hosts(3, 4)] }, { order }),
  ];
}
