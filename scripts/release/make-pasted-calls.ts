// Histories, rows and log lines as people paste them. Each has only one right answer.
import { type Reader, recorderIn } from './make-calls';
import { shapeOf } from './outputs';
import type { Call } from './samples';

const events = [
  '0 :invoke :write 1',
  '0 :ok :write 1',
  '1 :invoke :cas [1 2]',
  '1 :ok :cas [1 2]',
  '2 :invoke :read nil',
];
const asEdn = (event: string): string =>
  event.replace(/(\S+) (\S+) (\S+) (.+)/, '{:process $1, :type $2, :f $3, :value $4}');

const histories: Readonly<Record<string, readonly string[]>> = {
  'textbook-undecided.txt': ['P1: W(x)a', 'P2: R(x)a W(y,1) R(y)=1'],
  'textbook-no.txt': ['Initially x = y = 0', 'P1: W(x)1 R(y)0', 'P2: W(y)1 R(x)0'],
  'bars-yes.txt': ['C1: |-Wx1-| |-Wx2-|', 'C2:   |---Rx2---|'],
  'bars-no.txt': ['C1: |-Wx1-| |-Wx2-|', 'C2:                  |-Rx1-|'],
  'jepsen-yes.edn': [...events, '2 :ok :read 2'].map(asEdn),
  'jepsen-no.edn': ['[', ...[...events, '2 :ok :read 1'].map(asEdn), ']'],
  'jepsen-history.txt': [...events, '2 :ok :read 1'],
  'jepsen.log': [...events, '2 :ok :read 2'].map((event) => `INFO jepsen.util - ${event}`),
};

const rows: Readonly<Record<string, readonly string[]>> = {
  'rows-terms.txt': ['S1: 1 1', 'S2: 1 1', 'S3: 1 2'],
  'rows-nameless.txt': ['1', '1 1', '1 1 2'],
  'rows-impossible.txt': ['S1: 1 1', 'S2: 1 2', 'S3: 1 3'],
  'rows-zxids.txt': ['S1: 1.1', 'S2: 1.1 1.2', 'S3: 1.1'],
  'rows-votes.txt': ['myid=1 zxid=0x100000005', 'myid=2 zxid=0x100000005', 'myid=3 zxid=0x100000003'],
};

/** The impossible rows again, after more terms than the search takes. */
const manyTerms = Array.from({ length: 201 }, (_, i) => i + 1).join(' ');
const undecidedRows = [1, 2, 3].map((id) => `S${id}: ${manyTerms} ${200 + id}`);

const logged = (level: string, text: string): string =>
  `2026-01-01 10:00:00,000 [myid:3] - ${level} [main:QuorumPeer@1] - ${text}`;

const logs: Readonly<Record<string, readonly string[]>> = {
  'no-route.log': [
    logged('WARN', 'Cannot open channel to 1 at election address zk-1/192.0.2.1:3888'),
    'java.net.NoRouteToHostException: No route to host',
  ],
  'no-route-etcd.log': [
    '2026-01-01 10:00:00.000000 W | rafthttp: health check for peer b2b2b2b2 could not connect: dial tcp 192.0.2.2:2380: connect: no route to host',
  ],
  'connections-etcd.log': [
    'b2b2b2b2 could not connect: dial tcp 192.0.2.2:2380: connect: connection refused',
    'c3c3c3c3 could not connect: dial tcp 192.0.2.3:2380: i/o timeout',
    'd4d4d4d4 could not connect: x509: certificate signed by unknown authority',
  ].map((text) => `2026-01-01 10:00:00.000000 W | rafthttp: health check for peer ${text}`),
  'admin-port.log': [
    logged('ERROR', 'Unable to start AdminServer, exiting abnormally'),
    'Caused by: java.net.BindException: Address already in use',
  ],
  'client-ahead.log': [
    logged(
      'INFO',
      'Refusing session request for client /192.0.2.9:41000 as it has seen zxid 0x2f1 our last zxid is 0x4 client must try another server',
    ),
  ],
};

/** Without the sentences, and without `origin`, which is one of many runs. */
const verdict: Reader = (output) => {
  const { notes, impossible, origin, ...fields } = JSON.parse(output);
  return { shape: shapeOf(JSON.parse(output), 1).filter((field) => !field.includes('[]')), fields };
};

const findings: Reader = (output) => ({
  items: JSON.parse(JSON.stringify(JSON.parse(output), ['findings', 'kind', 'id'])),
});

export async function makePastedCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  const callEach = async (command: string, files: typeof rows, read: Reader): Promise<void> => {
    for (const [name, lines] of Object.entries(files))
      await call(`${command} ${save(name, `${lines.join('\n')}\n`)} --format json`, read);
  };
  await callEach('history', histories, verdict);
  await callEach('explain', rows, verdict);
  await callEach('explain', { 'rows-undecided.txt': undecidedRows }, (output) => ({
    fields: { canOccur: JSON.parse(output).canOccur },
    onceDecided: { status: 1, fields: { canOccur: 'no' } },
  }));
  await callEach('logs', logs, findings);
  return calls;
}

const exerciseRows: typeof rows = {
  'rows-paxos.txt': ['Acceptor 1: 3:x', 'Acceptor 2: 3:x', 'Acceptor 3: 1:y'],
  'rows-promises.txt': ['A1: promised 5, accepted (3, x)', 'A2: promised 5', 'A3: promised 3, accepted (2, y)'],
  'rows-in-prose.txt': [
    'Question 2',
    'Consider these logs.',
    'S1: 1 1',
    'S2: 1 1 2',
    'S3: 1',
    'commitIndex = 2',
    'Who can win?',
  ],
  'rows-far-apart.txt': ['S1: 3.6100 4.1', 'S2: 3.6100 4.1', 'S3: 3.90599'],
};

const exerciseHistories: typeof rows = {
  'history-titled.txt': ['Exercise 4', 'P1: W(x)1 W(x)2', 'P2: R(x)2 R(x)1', 'Is this sequentially consistent?'],
  'history-in-prose.txt': ['Consider this history.', 'A 0..1 write x 1', 'B 2..3 read x 1', 'Is this linearizable?'],
};

/** A line without a prompt must not run. */
const tutorials: readonly (readonly string[])[] = [
  [
    'First create a node:',
    '[zk: localhost:2181(CONNECTED) 0] create /app one',
    'create /skipped x',
    '[zkshell: 1] set /app two',
    '[zkshell: 2] ls /',
    '[zkshell: 3] stat /app',
    '$ echo ruok | nc localhost 2181',
  ],
  [
    '> create /app one',
    'create /skipped x',
    '> set /app two',
    '> ls /',
    '> stat /app',
    '$ echo ruok | nc localhost 2181',
  ],
];

/** Whole exercises and tutorials, with the text around their rows. */
export async function makeExerciseCalls(folder: string): Promise<readonly Call[]> {
  const { calls, call, save } = recorderIn(folder);
  for (const [command, files] of Object.entries({ explain: exerciseRows, history: exerciseHistories }))
    for (const [name, lines] of Object.entries(files))
      await call(`${command} ${save(name, `${lines.join('\n')}\n`)} --format json`, verdict);
  const words = ['Created /app', '[app, zookeeper]', 'dataVersion = 1', 'imok'];
  for (const lines of tutorials) await call('console', () => ({ words }), `${lines.join('\n')}\n`);
  return calls;
}
