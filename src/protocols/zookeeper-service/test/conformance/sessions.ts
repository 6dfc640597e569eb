import { roughly } from '../../../zookeeper/test/conformance/case-row';
import {
  clientIn,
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
import { type Case, caseOf, casesOf, mapValues, numbered, type Row, rowOf, without } from './report';

const file = 'g_sessions.json';

export const sessionRows = (): readonly Row[] => [
  ...[...negotiation(), ...moves(), movedOnOneServer(), ...newerClient()],
  ...casesOf<{ readonly rows?: readonly Trial[] }>(file).flatMap(expiries),
  ...[expiryUnderNewLeader(), ...casesOf<Printed, { readonly at_ms: number }>('n_java_client.json').map(javaClient)],
  ...['j-readonly', 'j-readonly-localsessions'].map((id) => readOnly(caseOf('j_quorum_loss.json', id))),
];

const startOf = ({ config }: Case<unknown>, clients: Fields, more: Fields = {}): Run =>
  ensembleWith({ ...fieldsOf(config, more), clients });

function negotiation(): readonly Row[] {
  const recorded = caseOf<{ readonly requested_to_negotiated: Fields }>(file, 'g-negotiate-2000');
  const pairs = Object.entries(recorded.outcome.requested_to_negotiated).sort(([a], [b]) => Number(a) - Number(b));
  const clients = Object.fromEntries(pairs.map(([asked], i) => [`C${i}`, rawOn(1, `${asked}ms`)]));
  const run = open(startOf(recorded, clients), ...Object.keys(clients));
  return pairs.map(([asked, timeout], i) =>
    rowOf(
      numbered(recorded.id, i),
      `a client asks for a timeout of ${asked} ms`,
      { timeout },
      { timeout: clientIn(run, `C${i}`).timeout },
    ),
  );
}

const lost = `ConnLost("ConnLost('EOF')")`;
const closed = "ConnLost('EOF')";

/** B takes over the session of A, whose connection stays open. Then both make calls. */
function takeOver(
  recorded: Case<unknown>,
  [from, to]: readonly number[],
  calls: Readonly<Record<string, string>>,
): Fields {
  let run = play(open(startOf(recorded, { A: rawOn(from ?? 1), B: rawOn(to ?? 1) }), 'A', 'B'), 'A create /m 0');
  run = play(run, `B connect -session ${clientIn(run, 'A').session}`, 'run 20ms');
  const answers = mapValues(calls, (line, name) => {
    // The recorder did not reconnect, as the Java client would.
    if (clientIn(run, line.charAt(0)).server === null) return lost;
    run = play(run, line);
    if (codeOf(run) === 'CONNECTIONLOSS') return lost;
    return name === 'old get again' || (name === 'new get' && from !== to) ? lastRequest(run).value : codeOf(run);
  });
  const end = clientIn(run, 'A').server === null ? closed : null;
  return { ...answers, old_closed: end, old_closed_at_end: end };
}

function moves(): readonly Row[] {
  const recorded = caseOf(file, 'g-moved');
  return recorded.steps.map((step, index) => {
    const ours = takeOver(recorded, step.do.match(/\d/g)?.map(Number) ?? [], {
      ...{ 'old get': 'A get /m', 'new set': 'B set /m 1', 'old get again': 'A get /m', 'old sync': 'A sync /m' },
      ...{
        'old set': 'A set /m 2',
        'old get after that': 'A get /m',
        'new get': 'B get /m',
        'new set again': 'B set /m 3',
      },
    });
    const note = 'except for the moment at which the recorder noticed the closed connection';
    return rowOf(numbered(recorded.id, index), step.do, without(step, 'do', 'old_closed_by_server'), ours, note);
  });
}

function movedOnOneServer(): Row {
  const recorded = caseOf(file, 'g-moved-same-server');
  return rowOf(
    recorded.id,
    recorded.title,
    recorded.outcome,
    takeOver(recorded, [1, 1], { 'old get': 'A get /m', 'new get': 'B get /m' }),
  );
}

function newerClient(): readonly Row[] {
  const recorded = caseOf(file, 'g-future-zxid');
  const start = open(startOf(recorded, { A: rawOn(2) }), 'A');
  return Object.entries(without(recorded.outcome, 'log')).map(([title, result], index) => {
    const ahead = Number(/\d+/.exec(title));
    // The writes reach S1 later than the client does.
    const behind = send(start, `latency S1 S2 ${ahead === 0 ? '1ms' : '500ms'}`);
    const written = Array.from({ length: ahead }, () => 'A delete /').reduce(send, behind);
    const run = play(written, 'run 20ms', 'A reconnect S1', 'run 20ms', 'S1 srvr');
    const isRefused = clientIn(run, 'A').server !== 1 && /Connections: 1/.test(lastRequest(run).output ?? '');
    const { servers } = factsOf(run);
    const ours = {
      ahead: Number(servers[1]?.lastZxid) - Number(servers[0]?.lastZxid),
      result: isRefused ? `closed: connect: ${closed}` : 'accepted',
    };
    return rowOf(numbered(recorded.id, index), title, { ahead, result }, ours);
  });
}

interface Trial {
  readonly client_on: number;
  readonly tcp: string;
  readonly seconds: number;
  readonly conn: string;
}

/** The time from a client's last packet until W sees its znode go. */
function silence(start: Run, fault: string): readonly [Run, number] {
  const watching = play(start, 'A create -e /e', 'W stat -w /e', 'A stat /e');
  const run = play(watching, fault, 'run until W event NodeDeleted /e', 'run 10ms');
  return [run, secondsOf(run) - secondsOf(watching)];
}

function expiries(recorded: Case<{ readonly rows?: readonly Trial[] }>): readonly Row[] {
  const [tick = 0, timeout = 0] = recorded.id.match(/\d+/g)?.map((text) => Number(text) / 1000) ?? [];
  const { rows = [] } = recorded.outcome;
  if (rows.length === 0) return [];
  const clients = { W: rawOn(2, '40s'), A: { servers: [1, 2, 3], timeout: `${timeout}s` } };
  const start = open(startOf(recorded, clients), 'W', 'A');
  return rows.map(({ client_on: server, tcp, seconds, conn }, index) => {
    const moved = play(
      start,
      `A reconnect S${server}`,
      `run ${20 + Math.round((1000 * tick * index) / rows.length)}ms`,
    );
    const [run, ours] = silence(moved, tcp === 'dropped' ? 'crash A' : 'pause A');
    // A follower reports its clients twice in a tick.
    const latest = timeout + tick * (server === 2 ? 1 : 1.5) + 0.02;
    const isInTime = (time: number) => (timeout <= time && time <= latest) || time;
    const isClosed = !lastRequest(play(run, `S${server} cons`)).output?.includes(`sid=${clientIn(moved, 'A').session}`);
    return rowOf(
      numbered(recorded.id, index),
      `a silent client on ${server}, its connection ${tcp}`,
      { isInTime: true, recordedIsInTime: true, isClosed: conn === closed || conn === 'dropped' },
      { isInTime: isInTime(ours), recordedIsInTime: isInTime(seconds), isClosed },
      `both times are between ${timeout} s and ${latest.toFixed(1)} s; the moment within the tick was not recorded`,
    );
  });
}

function expiryUnderNewLeader(): Row {
  const recorded = caseOf<Readonly<Record<string, number>>>(file, 'g-expiry-leader-change');
  const {
    leader_killed_at: killedAt = 0,
    new_leader_serving_at: servingAt = 0,
    after_new_leader: after = 0,
  } = recorded.outcome;
  const silent = play(open(startOf(recorded, { A: rawOn(1, '6s') }), 'A'), 'A create -e /e', 'crash A');
  const led = play(silent, `run ${killedAt * 1000}ms`, 'crash S2', 'run serving');
  const gone = play(led, 'run sessionClosed');
  const [, serving] = roughly(servingAt, secondsOf(led) - secondsOf(silent), 0.3);
  const [, expiry] = roughly(after, secondsOf(gone) - secondsOf(led), 0.55);
  return rowOf(
    recorded.id,
    recorded.title,
    { serving: servingAt, expiry: after },
    { serving, expiry },
    'within the same tick',
  );
}

interface Printed {
  readonly client: readonly string[];
}

/** The client reads in a loop, and prints each event, and each answer that differs from the one before. */
function javaClient(recorded: Case<Printed, { readonly at_ms: number }>): Row {
  const lines = recorded.outcome.client.map((line) => line.split(' '));
  const timeout = `${/negotiated=(\d+)/.exec(recorded.outcome.client.join())?.[1]}ms`;
  const servers = recorded.id === 'n-failover' ? [1, 3] : [1];
  const start = play(startOf(recorded, { A: { servers, timeout, shuffle: false } }), 'S2 create /n v0');
  const events = lines
    .filter(([, kind]) => kind === 'event')
    .map(([at, , state]) => ({ state, at: Number(at) / 1000 }));
  const end = events.at(-1)?.at ?? 0;
  const faults = recorded.steps.map(({ do: text, at_ms }) => ({
    at: at_ms / 1000,
    lines: text.split(', ').map((part) => part.replaceAll(/leader |and /g, '').replaceAll(/\d/g, 'S$&')),
  }));
  const pause = 0.25;
  const reads: string[] = [];
  let run = play(open(start, 'A'), 'A get /n');
  // After an expiry, the recorder read once more. Our client can learn of it later.
  for (let at = 0; at < end + (events.at(-1)?.state === 'Expired' ? 2 : 0); at += pause) {
    const due = faults.filter((fault) => at <= fault.at && fault.at < at + pause).flatMap((fault) => fault.lines);
    run = [...due, 'A get /n', `run ${pause}s`].reduce(send, run);
  }
  for (const { error, value } of factsOf(run).requests.slice(1))
    if (reads.at(-1) !== (error ?? value)) reads.push(error ?? value ?? 'pending');
  const client = clientIn(play(run, 'A close'), 'A');
  const recordedReads = lines.filter(([, , verb]) => verb === 'read');
  return rowOf(
    recorded.id,
    recorded.title,
    {
      events,
      reads: recordedReads.map(([, , , answer]) => answer).filter((answer, i, all) => answer !== all[i - 1]),
      ...{ timeout: recordedReads.at(-1)?.[5], sessions: new Set(recordedReads.map((words) => words[4])).size },
    },
    {
      events: client.events.map(({ state, atUs }, i) => {
        const tolerance = state === 'Disconnected' || state === 'Closed' ? 0.3 : 2;
        return { state, at: roughly(events[i]?.at ?? 0, atUs / 1e6 - secondsOf(start), tolerance)[1] };
      }),
      ...{ reads, timeout: `negotiated=${client.timeout}` },
      sessions: new Set([client.session, clientIn(open(start, 'A'), 'A').session]).size,
    },
    'a client pauses at random before it reconnects, so those times are within 2 s',
  );
}

function readOnly(recorded: Case): Row {
  const isLocal = recorded.id.endsWith('localsessions');
  const reader = { ...rawOn(3), readOnly: true };
  const features = { localSessionsEnabled: isLocal, localSessionsUpgradingEnabled: isLocal };
  const start = open(startOf(recorded, { OLD: reader, A: rawOn(3), R: reader }, features), 'OLD');
  const alone = play(start, 'OLD create /r', 'OLD create -e /e', 'crash S1 S2', 'run 4s');
  const run = open(alone, 'A', 'R');
  const calls = {
    get: 'get /r',
    set: 'set /r x',
    create: 'create /n',
    sync: 'sync /r',
    getEphemeral: 'get /e',
    watch: 'get -w /r',
  };
  const answers = (name: string) =>
    clientIn(run, name).server === null
      ? 'refused'
      : {
          ro: clientIn(run, name).state === 'CONNECTEDREADONLY',
          ...mapValues(calls, (call) => codeOf(play(run, `${name} ${call}`))),
        };
  const plain = (text: unknown) => String(text).replaceAll(/^(Zookeeper version|Received|Sent):.*/gm, '$1');
  const expected = mapValues(without(recorded.outcome, 'timeline_of_3'), (value, name) =>
    name === 'srvr' ? plain(value) : String(value).startsWith('ConnLost') ? 'refused' : value,
  );
  const ours = {
    ...{ isro: lastRequest(play(alone, 'S3 isro')).output, srvr: plain(lastRequest(play(alone, 'S3 srvr')).output) },
    ...{ 'plain client': answers('A'), 'read-only client, new session': answers('R') },
    'read-only client, session opened before': answers('OLD'),
  };
  return rowOf(
    recorded.id,
    recorded.title,
    expected,
    ours,
    'without the log, the packet counts, and the bytes of a refusal',
  );
}
