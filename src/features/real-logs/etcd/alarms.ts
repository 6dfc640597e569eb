import {
  type Alarm,
  type AlarmRules,
  anyOf,
  failedExit,
  type Level,
  type Series,
  wordingOf,
} from '../model/alarm-rules';
import { logLimits } from '../model/limits';
import { replayMs } from './changes';
import { failedConnection } from './connections';
import type { Line, Lines, Seen } from './lines';
import { membersOf } from './members';

/** By the first letter of a level: critical, fatal, panic, error and warning. */
const levels: Readonly<Record<string, Level>> = { c: 'fatal', f: 'fatal', p: 'fatal', e: 'error', w: 'warning' };

/** The level and the message: of etcd's text format, of its Raft library, and of zap's console format. */
const layouts = [
  /(?:^| )([A-Z]) \| (?:[\w/.-]+: )?(.*)/,
  /raft[\d/]+ [\d:]+ ([A-Z])[A-Z]+: (.*)/,
  /\t([a-z])[a-z]{3,4}\t(?:\S+\t)?\S+\.go:\d+\t(.*)/,
];
/** Go's runtime and systemd write these without a level. */
const crash =
  /(?:^\s{0,8}|[|\]:ZF] )((?:panic: |fatal error: |unexpected fault address|SIG(?:SEGV|BUS|ILL|ABRT|FPE|QUIT): ).*)|etcd[\w@-]{0,40}\.service: [Mm]ain process exited.*/;

// Syslog drops the level, and so can a paste. Then only the words are left.
const withoutLevel =
  /(?:(?:^| )etcd(?:\[\d+\])?: |^(?:pkg\/netutil|rafthttp): |^(?=failed resolving host|health check for peer))(.*)/;
const fatalWords =
  /already been bootstrapped|permanently removed|is out of range|error (?:verifying|validating|setting up)|crc mismatch|address already in use|^listen tcp|cannot (?:access|fetch cluster|open database)/;
const warningWords =
  /\b(?:fail(?:ed|s|ure)?|cannot|could ?n[o']t|unable|error|exceeded|timed out|too (?:long|high|many)|overloaded|mismatch|denied|no such|is full)\b/;
/** etcd logs these as warnings or below, although it then refuses all writes, or stops. */
const errorWords =
  /database space (?:quota )?exceeded|exceeded backend quota|alarm (?:\w+ )?raised|no space left|permanently removed/;

function read(record: string): Alarm | null {
  if (/(?:"logger": ?"|\t)etcd-client|retry_interceptor/.test(record)) return null;
  const { level: logged, message = '' } = partsOf(record) ?? {};
  const cause = field(record, 'error') ?? field(record, 'alarm');
  const lifted = errorWords.test(`${message} ${cause}`)
    ? 'error'
    : message.startsWith('rejected connection')
      ? 'warning'
      : undefined;
  const level = logged === 'fatal' ? logged : (lifted ?? logged);
  if (level === undefined || message === '') return null;
  const peer =
    /(?:"(?:remote-peer-id(?:-from)?|remote-member-id|removed-member-id|peer-id)": ?"|(?:(?:for|with|against|stream from) peer|(?:of|find|from removed) member|to (?:dial|read|write)|message to) )([\da-f]{8,16})\b/.exec(
      record,
    )?.[1] ?? null;
  const address = peer === null ? addressIn(message, record) : undefined;
  return { level, message: message.slice(0, logLimits.quote).trim(), cause, peer, ...(address && { address }) };
}

/** The other end of a connection whose line has no id. A caller has another port each time. */
function addressIn(message: string, record: string): string | undefined {
  if (message.startsWith('rejected connection'))
    return /(?:connection from |"remote-addr": ?)\\?"\[?([\w.:%-]{1,253}?)\]?:\d+\\?"/.exec(record)?.[1];
  return message.includes('cluster response')
    ? /(?:response from |"address": ?")\w+:\/\/([\w.:[\]-]{0,260}[\w\]])/.exec(record)?.[1]
    : undefined;
}

function partsOf(record: string): { readonly level: Level | undefined; readonly message: string } | null {
  const named = field(record, 'level');
  if (named !== null)
    return { level: named === 'dpanic' ? 'error' : levels[named.charAt(0)], message: field(record, 'msg') ?? '' };
  const [, letter, text = ''] = layouts.map((layout) => layout.exec(record)).find((found) => found !== null) ?? [];
  if (letter !== undefined) return { level: levels[letter.toLowerCase()], message: text };
  // A paste can lack the beginning of a record, and a collector can rename its fields.
  if (field(record, 'round-tripper-name') !== null)
    return { level: 'warning', message: field(record, 'msg') ?? field(record, 'message') ?? '' };
  const [whole, last = whole] = crash.exec(record) ?? [];
  if (last !== undefined)
    return last.startsWith('etcd') && !failedExit.test(last) ? null : { level: 'fatal', message: last };
  const message = withoutLevel.exec(record)?.[1] ?? '';
  return { level: fatalWords.test(message) ? 'fatal' : warningWords.test(message) ? 'warning' : undefined, message };
}

/** A text in a JSON record, which can be cut off or have a prefix. */
function field(record: string, name: string): string | null {
  const start = record.indexOf(`"${name}":`);
  const text = start < 0 ? undefined : /^ ?"((?:[^"\\]|\\.)*)/.exec(record.slice(start + name.length + 3))?.[1];
  return text?.slice(0, logLimits.quote).replace(/\\(["\\])/g, '$1') ?? null;
}

const harmless = anyOf(
  // The history tells these.
  /TCP streaming connection|quorum is not active/,
  /failed to (?:read|write) \w+ on .*(?:EOF|reset by peer|broken pipe)/,
  /alarm disarmed/,
  // A planned stop.
  /context canceled|use of closed network|[Ss]erver (?:closed|stopped|has (?:been )?stopped)|listener closed|raft: stopped|transport is closing|stopp(?:ed|ing) (?:in)?secure grpc|grpc: addrConn/,
  // Probes that only open a connection, and clients that exit.
  /rejected connection.*\bEOF\b|HandleStreams failed to read frame.*reset by peer/,
  // A start.
  /simple token is not|[Dd]eprecated|recommended|recognized .*environment variable|no data-dir provided|'data-dir' was empty|check file permission/,
  /already initialized|found invalid file|ignored file|[Ii]gnor(?:ed|ing) .*(?:key|cert)|(?:detect|update) (?:the )?storage (?:schema|version)/,
);

/** A member looks up the names in its URLs when it starts. "Failed to resolve … to match" alone can mean that two addresses differ. */
export const lookupAtStart =
  /failed (?:to resolve URL Host|resolving host)|could not resolve host|failed to resolve .*\(lookup |listen tcp: lookup /;
export const lookupAtDial = /dial tcp: lookup (?!.*operation was canceled)/;
export const noRoute =
  /no route to host|(?:network|host) is unreachable|host is down|to an unreachable (?:host|network)/;

export const fullQuota =
  /NOSPACE|etcdserver: no space(?! left)|database space (?:quota )?exceeded|exceeded backend quota/;

/** What a removed member logs about itself, and what its peers log when it calls. */
const farewell = /permanently removed|data-dir used by this member/;
const turnsAway = /from removed member|(?:because|since) it was removed/;

const transient = anyOf(
  farewell,
  turnsAway,
  /failed (?:to resolve URL Host|resolving host)/,
  /(?:health check for peer|prober detected unhealthy|became inactive|failed to (?:dial|reach|(?:read|write)(?!.*\b(?:WAL|wal|files?|directory|input\/output)\b))|get (?:the )?(?:version|downgrade))(?!.*(?:x509|tls:))/,
  /failed to find (?:member|remote peer)|sending buffer is full|leader changed|previous leader failure/,
  /publish error|failed to publish local member|ReadIndex response|read index response|health.*no leader/,
);

/** The probes of a peer go on failing for this long after it is back. */
const probeLagMs = 35_000;

/** It has passed if the peer that it is about is back or removed. Without a peer, its writer must have a leader afterwards. */
function hasPassed(series: Series, log: Lines): boolean {
  const { level, message, by, peer, until, isPersistent } = series;
  if (until === null) return false;
  if (level === 'fatal' && !farewell.test(wordingOf(series))) return false;
  // A removed member that keeps calling still runs somewhere.
  if (isPersistent && turnsAway.test(message)) return false;
  if (concernsRemoved(series, log)) return true;
  // A file in which its successor goes on has two ids. Then only the time shows whose farewell it is.
  if (farewell.test(wordingOf(series)))
    return (
      by === null &&
      membersOf(log).changes.some(
        ({ how, isLate, at }) => how === 'removed' && !isLate && Math.max(at - (series.at ?? 0), until - at) < replayMs,
      )
    );
  // A member that gets past its lookups logs its id. Without one, a later leader is from another member's log.
  if (by === null && lookupAtStart.test(message)) return false;
  // A new member that replays its own addition names itself as the peer.
  if (peer === null || (peer === by && message.includes('failed to find member'))) {
    const signs = [...log.all('knowsLeader', until - 2000), ...log.all('ready', until)];
    return !isPersistent && signs.some((event) => (by ?? event.by) === event.by);
  }
  // A member that shuts down forgets its peers before they stop calling.
  if (/failed to find/.test(message) && log.all('stops', until - 5000, until).some((event) => event.by === by))
    return true;
  return contactsAfter(series, log).length > 0;
}

/** Nobody waits for a removed member, and its own alarms say nothing about the cluster. */
export const concernsRemoved = ({ by, peer }: Series, log: Lines): boolean =>
  [by, peer].some((id) => id !== null && membersOf(log).removalAt(id, Infinity));

/** The lines that show contact with the peer of an alarm, since it was last lost. */
export function contactsAfter({ by, peer, until }: Series, log: Lines): readonly Seen[] {
  if (until === null) return [];
  const about = (['reaches', 'counts', 'answers', 'knowsLeader', 'loses'] as const).flatMap((kind) =>
    log.all(kind, until - probeLagMs).filter((event) => event.peer === peer && (by ?? event.by) === event.by),
  );
  const lost = about.findLast(({ kind, at }) => kind === 'loses' && at <= until)?.at ?? -Infinity;
  return about.filter(({ kind, at }) => kind !== 'loses' && at >= lost - 100);
}

export const alarms: AlarmRules<Line> = {
  // Words with the same beginning are grouped, which makes it a quarter faster.
  hint: /[WEC] \| |warn|e(?:rror|tcd[[:])|fa(?:tal|ult address)|p(?:anic|rocess exited)|re(?:jected conn|solv)|(?:WARN|ERROR|FATAL|PANIC):|SIG[A-Z]|dial tcp/,
  read,
  signature:
    /(?:\| |"caller": ?"|\t)(?:etcd(?:main|server|http)|raft(?:http)?|embed|mvcc|wal|snap|backend|membership|v3rpc|txn)[:/]|(?:^| )etcd(?:[[:]|\.service: )|local-member-id|round-tripper-name|go\.etcd\.io\/etcd\/server|raft log|netutil(?::|\/netutil\.go)|failed (?:to resolve URL Host|resolving host)|^rafthttp: |^health check for peer/,
  harmless,
  transient,
  hasPassed,
  failedConnection,
  explained: {
    'unresolved-name': anyOf(lookupAtStart, lookupAtDial),
    'no-route': noRoute,
    'wrong-id': /cluster ID mismatch/,
    'late-heartbeats': /send out heartbeat on time|server is likely overloaded/,
    'slow-disk': /slow fdatasync|sync duration of/,
  },
};
