import { distinct } from '../model/log';
import type { Lines, Seen } from './lines';
import { type Limits, limitsAt } from './sessions';

/** A leader has timed out on a learner. */
export interface Silence {
  readonly peer: string;
  readonly timeout: Seen;
  readonly goodbye: Seen<'goodbye'>;
  readonly limits: Limits;
  /** Whether the leader kept its majority. Otherwise it can be the one that was cut off. */
  readonly isBlamed: boolean;
}

export function silencesOf(log: Lines): readonly Silence[] {
  return log.all('goodbye').flatMap((goodbye) => {
    const { by, at, socket } = goodbye;
    const near = log.of(by, at - 1000, at);
    const failure = near.findLast((event) => event.kind === 'handlerFails' && (event.socket ?? socket) === socket);
    const isClosedByLeader = failure === undefined || failure.cause === 'other' || failure.cause === 'noRoute';
    const timeout =
      failure?.cause === 'silent' ? failure : near.findLast(({ kind }) => isClosedByLeader && kind === 'ackTimeout');
    if (timeout === undefined) return [];
    const limits = limitsAt(log, at);
    const peer = peerOf(goodbye, log, limits);
    return peer === null ? [] : [{ peer, timeout, goodbye, limits, isBlamed: hasLedOn(goodbye, peer, log, limits) }];
  });
}

/** The learners whose connection a leader has closed, whatever the reason. One that is back on a new socket keeps its place. */
export function droppedLearners(log: Lines): readonly { readonly peer: string; readonly goodbye: Seen }[] {
  const latest = new Map<string, Seen<'joins'>>();
  const sockets = new Map<string, Seen<'joins'>>();
  return log.events.flatMap((event) => {
    if (event.kind === 'joins') {
      latest.set(event.peer, event);
      if (event.socket !== null) sockets.set(`${event.by} ${event.socket}`, event);
    }
    if (event.kind !== 'goodbye') return [];
    const joined = sockets.get(`${event.by} ${event.socket}`);
    const peer = event.peer ?? joined?.peer;
    return peer === undefined || (joined && joined !== latest.get(peer)) ? [] : { peer, goodbye: event };
  });
}

/** Most versions name only the socket of the learner. Its thread had the same name when it joined. */
function peerOf({ by, at, peer, socket }: Seen<'goodbye'>, log: Lines, { silenceMs }: Limits): string | null {
  const joined = log
    .all('joins', -Infinity, at)
    .findLast((event) => event.by === by && socket !== null && event.socket === socket);
  const named = peer ?? joined?.peer ?? onlyServerAt(socket?.replace(/:\d+$/, ''), log);
  if (named !== undefined) return named;
  // Otherwise it is the next one to join, if its own log shows that it lost this leader and did not restart.
  const next = log.all('joins', at).find((event) => event.by === by);
  const kinds = next === undefined ? [] : log.of(next.peer, at - silenceMs, next.at).map(({ kind }) => kind);
  return next !== undefined && kinds.includes('lostLeader') && !kinds.includes('start') ? next.peer : null;
}

/** The server with this address, if it has the address to itself. */
function onlyServerAt(ip: string | undefined, log: Lines): string | undefined {
  if (ip === undefined || /^127\.|^\[?0:/.test(ip)) return undefined;
  const events = (['cannotOpen', 'listens', 'joins'] as const).flatMap((kind) =>
    log.all(kind).filter((each) => each.ip === ip),
  );
  const hosts = distinct(events.map((event) => (event.kind === 'listens' ? event.by : event.peer)));
  return hosts.length === 1 ? hosts[0] : undefined;
}

/** The logs go on, and show no trouble of the leader around that time. */
function hasLedOn({ by, at }: Seen, peer: string, log: Lines, { tickMs, silenceMs }: Limits): boolean {
  const [from, to] = [at - silenceMs, at + silenceMs];
  const hasLeft = log.of(by, at - tickMs, to).some(({ kind }) => kind === 'givesUp' || kind === 'looking');
  const isReplaced =
    log.all('serves', from, to + silenceMs).some((event) => event.by !== by) ||
    log.all('givesUp', at - tickMs, to).length > 0;
  const goesOn =
    log.endOf(by) >= at + 2 * tickMs || log.all('joins', at).some((event) => event.by === by && event.peer === peer);
  return goesOn && !hasLeft && !isReplaced;
}
