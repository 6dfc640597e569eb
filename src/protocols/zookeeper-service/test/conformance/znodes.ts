import {
  codeOf,
  ensembleWith,
  type Fields,
  factsOf,
  fieldsOf,
  lastRequest,
  open,
  play,
  type Run,
  rawOn,
  secondsOf,
  send,
} from './ensemble';
import { type Case, caseOf, mapValues, type Row, rowOf } from './report';
import { aclOf, logOf, opening, type Plan, replay, statOf } from './script';

export const znodeRows = (): readonly Row[] => [
  ...statScript(),
  ...sequences(),
  alternating(),
  ...firstTree(),
  timeToLive(),
  oneServer(),
];

const startOf = ({ config }: Case<unknown>, ...servers: readonly number[]): Run =>
  ensembleWith({ ...fieldsOf(config), clients: { A: rawOn(servers[0] ?? 1), B: rawOn(servers[1] ?? 3) } });

// The recordings name some steps in words, and give only the length of their data.
const statPlans: Readonly<Record<string, Plan>> = {
  'open session on 2': opening,
  '(nothing)': 'stat /',
  'create -e /p/e': 'create -e /p/e eee',
  'failed create /p/e': 'create /p/e',
  'setACL /p': 'setAcl /p world:anyone:cdrwa',
  'setData /p "" empty': 'set /p ""',
  // zkCli cannot send null. Its length is 0 too.
  'setData /p null': 'set /p ""',
  'setData /p/c1/g': 'set /p/c1/g z',
  'recreate /p/c1/g': 'create /p/c1/g',
  'create2 null data': 'create /nul',
  'create container': 'create -c /cont',
  'multi: create /m, set /m, create /m/1, create /m/2, delete /m/1':
    'multi create /m ; set /m x ; create /m/1 ; create /m/2 ; delete /m/1',
  'multi failing: set /m, create /m/2': 'multi set /m yy ; create /m/2',
  'multi: create -s /m/s- twice and set': 'multi create -s /m/s- ; create -s /m/s- ; set /m/2 x',
  'delete /m/2 wrong version': 'delete -v 9 /m/2',
  'close session': 'close',
};

function statScript(): readonly Row[] {
  const recorded = caseOf<{ readonly txnlog: readonly Fields[] }>('d_zxid_and_stat.json', 'd-stat-script');
  const lookAgain: Plan = (before) => {
    const run = play(open(before, 'B'), 'B ls /p');
    return [play(run, 'B close'), { children_p: lastRequest(run).result?.children }];
  };
  const planOf = (text: string) => (text.startsWith('after close') ? lookAgain : statPlans[text]);
  const { rows, run } = replay(recorded, startOf(recorded, 2), planOf);
  const txnlog = recorded.outcome.txnlog.map((txn) => (txn.type === 15 ? { ...txn, type: 1 } : txn));
  const note = 'create2 counts as create, because every create returns a Stat here';
  return [...rows, rowOf('d-stat-script/log', 'the transaction log', { txnlog }, { txnlog: logOf(run) }, note)];
}

const sequencePlans: Readonly<Record<string, Plan>> = {
  'open session on 1': opening,
  'delete n-2': 'delete /q/n-0000000002',
  'delete n-0': 'delete /q/n-0000000000',
  'setData /q': 'set /q x',
  'create /q/pre0000000012 then -s hits it': 'create /q/pre0000000012',
  'multi create -s x3': 'multi create -s /q/m- ; create -s /q/m- ; create -s /q/m-',
  'multi failing create -s then error': 'multi create -s /q/m- ; create /q/plain',
  'create -s /q/n- after failed multi': 'create -s /q/n-',
  'create -s -c? createContainer': 'create -c /q/cont',
  'create -s at the root /r-': 'create -s /r-',
  'close session': 'close',
};

function sequences(): readonly Row[] {
  const recorded = caseOf('e_sequences.json', 'e-seq-1');
  return replay(recorded, startOf(recorded), (text) => sequencePlans[text]).rows;
}

function alternating(): Row {
  const recorded = caseOf<{ readonly paths: readonly (readonly [number])[] }>('e_sequences.json', 'e-seq-concurrent');
  const servers = recorded.outcome.paths.map(([server]) => server);
  const lines = servers.map((server) => `${server === 1 ? 'A' : 'B'} create -s /q/n-`);
  const { requests } = factsOf(play(open(startOf(recorded), 'A', 'B'), 'A create /q', ...lines));
  const paths = requests.slice(1).map(({ value, zxid }, i) => [servers[i], value, zxid]);
  return rowOf(recorded.id, recorded.title, recorded.outcome, { paths });
}

function firstTree(): readonly Row[] {
  const recorded = caseOf<{ readonly tree: Readonly<Record<string, Fields>> }>('e_sequences.json', 'e-root-initial');
  const run = open(startOf(recorded), 'A');
  const withoutPorts = (data: unknown) => String(data).replaceAll(/:\d{5}/g, ':port');
  return Object.entries(recorded.outcome.tree).map(([path, znode]) => {
    const [get, ls, getAcl] = ['get', 'ls', 'getAcl'].map((verb) => lastRequest(play(run, `A ${verb} ${path}`)).result);
    const ours = {
      stat: statOf(get?.stat),
      children: ls?.children,
      acl: aclOf(getAcl?.acl),
      data: withoutPorts(get?.data),
    };
    const expected = 'data' in znode ? { ...znode, data: withoutPorts(znode.data) } : znode;
    return rowOf(recorded.id + path, recorded.title, expected, ours, 'data' in znode ? 'without the ports' : undefined);
  });
}

function timeToLive(): Row {
  const recorded = caseOf('x_storage_epochs.json', 'x-ttl');
  const { outcome } = recorded;
  let run = open(startOf(recorded), 'A');
  const step = (...lines: readonly string[]): string => {
    run = play(run, ...lines);
    return codeOf(run);
  };
  // The leader looks twice a second, and the recording does not say when.
  const goneAfter = (path: string, seconds: unknown): unknown => {
    const start = secondsOf(run);
    while (factsOf(run).znodes.some((each) => each.path === path) && secondsOf(run) < start + 5)
      run = send(run, 'run 100ms');
    return Math.abs(secondsOf(run) - start - Number(seconds)) <= 0.5 ? seconds : secondsOf(run) - start;
  };
  const renewals = Array.from({ length: 4 }, () => ['run 795ms', 'A set /t2 x']).flat();
  const ours = {
    create: {
      err: step('A create -t 1500 /t x'),
      zxid: lastRequest(run).zxid,
      stat: statOf(lastRequest(run).result?.stat),
    },
    exists_stat: step('A stat /t') && statOf(lastRequest(run).result?.stat),
    gone_after_s: goneAfter('/t', outcome.gone_after_s),
    still: step('A create -t 1500 /t2', ...renewals, 'A stat /t2'),
    with_child: step('A create -t 500 /t3', 'A create /t3/c', 'run 2500ms', 'A stat /t3'),
    after_child_deleted_gone_s: step('A delete /t3/c') && goneAfter('/t3', outcome.after_child_deleted_gone_s),
    ...mapValues({ 'ttl 0': 0, 'ttl -5': -5, 'ttl max': 2 ** 40 - 1, 'ttl max+1': 2 ** 40 }, (ttl) =>
      step(`A create -t ${ttl} /t6`),
    ),
    seq: step('A create -s -t 60000 /t8-') && lastRequest(run).value,
    'child of ttl': step('A create /t6/k'),
    txns: logOf(run).slice(3),
  };
  const { kept_alive_by_setData_s: _, ...expected } = outcome;
  return rowOf(recorded.id, recorded.title, expected, ours, 'times within one check of the leader');
}

function oneServer(): Row {
  const recorded = caseOf<{ readonly state: { readonly 1: Fields } }>('x_storage_epochs.json', 'x-one-server-quorum');
  const created = play(open(startOf(recorded, 1, 1), 'A'), 'A create /a');
  const closed = play(created, 'A close', 'S1 srvr');
  const field = (name: string) => new RegExp(`${name}: (.*)`).exec(lastRequest(closed).output ?? '')?.[1];
  const again = play(open(play(closed, 'restart S1', 'run 100ms'), 'B'), 'B create /b');
  const { mode, zxid, nodes } = recorded.outcome.state[1];
  const ours = {
    state: { mode: field('Mode'), zxid: field('Zxid'), nodes: Number(field('Node count')) },
    ...{ create: lastRequest(created).zxid, create_after_restart: lastRequest(again).zxid },
    files: factsOf(closed).servers[0]?.files.toSorted(),
  };
  return rowOf(recorded.id, recorded.title, { ...recorded.outcome, state: { mode, zxid, nodes } }, ours);
}
