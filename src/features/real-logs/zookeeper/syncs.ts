import { groupBy } from '../../../engine/kernel/group-by';
import type { Position, Sync } from '../model/account';
import { linesOf, reignAt } from '../model/log';
import { isNamed } from '../model/system';
import { comparePositions } from './election';
import type { Lines, Seen } from './lines';
import type { ZooKeeperReign } from './reigns';
import type { Session } from './sessions';

export interface ZooKeeperSync extends Sync {
  readonly leader: string | null;
  /** Where the log of the learner ends afterwards. */
  readonly zxid: Position;
  /** Where it ended before, and up to where it agrees with the leader's. Null if no line shows that. */
  readonly had: Position | null;
  readonly kept: Position | null;
  /** It is a SNAP because the leader could not send TRUNC. */
  readonly isForced: boolean;
}

/** Both ends log a sync within this time. */
const sameMs = 3000;

/** Each sync once, from the log of its learner, of its leader, or of both. */
export function syncsOf(
  log: Lines,
  sessions: readonly Session[],
  reigns: readonly ZooKeeperReign[],
): readonly ZooKeeperSync[] {
  const reignOf = new Map(reigns.flatMap((reign) => reign.sessions.map((session) => [session, reign] as const)));
  const byServer = groupBy(sessions, ({ by }) => by);
  const sent = log.all('compares').flatMap((event) => {
    const session = byServer.get(event.by)?.findLast(({ first }) => first.at <= event.at);
    const served = session && reignOf.get(session);
    // A leader that is elected and never serves has no known epoch.
    if (session?.events.elected && !served && isNamed(event.by)) return [];
    return sentAfter(event, log, served ?? reignAt(reigns, event.at + sameMs));
  });
  const unmatched = new Set(sent);
  const sentTo = groupBy(sent, ({ id }) => id);
  const received = sessions.flatMap((session): ZooKeeperSync[] => {
    const { by: id, events } = session;
    if (events.gets === undefined || !isNamed(id)) return [];
    const { mode, at, zxid } = events.gets;
    const other = sentTo
      .get(id)
      ?.find((each) => unmatched.has(each) && each.mode === mode && Math.abs(each.at - at) <= sameMs);
    if (other !== undefined) unmatched.delete(other);
    const reign = reignOf.get(session);
    const epoch = other?.epoch ?? reign?.epoch ?? events.inEpoch?.epoch;
    const lines = [...linesOf(events.gets), ...(other?.lines ?? [])];
    const leader = other?.leader ?? reign?.id ?? null;
    const had = events.looking?.zxid ?? other?.had ?? null;
    return epoch === undefined
      ? []
      : [
          {
            id,
            epoch,
            mode,
            at,
            lines,
            leader,
            zxid,
            had,
            kept: mode === 'TRUNC' ? zxid : (other?.kept ?? keptOf(had, electedWith(session, reign))),
            isForced: other?.isForced ?? false,
          },
        ];
  });
  return [...received, ...unmatched].sort((a, b) => a.at - b.at);
}

/** A leader's log has no more of an epoch than the zxid with which it was elected. Null unless the learner had more. */
const keptOf = (had: Position | null, elected: Position | undefined): Position | null =>
  elected !== undefined && elected[0] === had?.[0] && elected[1] < had[1] ? elected : null;

/** A leader answers a late voter with the zxid that has won its election. */
const electedWith = ({ votes }: Session, reign: ZooKeeperReign | undefined): Position | undefined =>
  votes.findLast(({ sender, state, epoch }) => sender === reign?.id && state === 'LEADING' && epoch === reign.epoch)
    ?.zxid;

/** What a leader has decided after it compared its log with that of a learner. */
function sentAfter(compares: Seen<'compares'>, log: Lines, reign: ZooKeeperReign | undefined): ZooKeeperSync[] {
  const { by, at, peer, socket, theirs, own } = compares;
  const isAboutPeer = (event: Seen<'sends'>): boolean => {
    if (event.peer !== null) return event.peer === peer;
    if (event.socket !== null && socket !== null) return event.socket === socket;
    if (event.theirs !== null) return comparePositions(event.theirs, theirs) === 0;
    // Without the name of the thread, only the order of the lines says which learner is meant.
    return log.all('compares', at, event.at).findLast((each) => each.by === by && isBefore(each, event)) === compares;
  };
  const sends = log.all('sends', at, at + sameMs).filter((event) => event.by === by && isAboutPeer(event));
  // A leader that cannot finish a DIFF falls back to SNAP.
  const decision = sends.find(({ mode, at: when }) => mode === 'SNAP' && when - (sends[0]?.at ?? 0) < 100) ?? sends[0];
  // From 3.5 on, a leader does not log the TRUNC of a learner that is simply ahead.
  const isAhead = comparePositions(theirs, own) > 0 && theirs[1] > 0;
  const mode = decision?.mode ?? (isAhead ? 'TRUNC' : null);
  if (mode === null) return [];
  const refusal = log.all('cannotTruncate', at, at + sameMs).find((event) => event.peer === peer);
  const lines = linesOf(decision, compares, refusal);
  const elected = reign?.election?.winner.zxid;
  const leader = reign?.id ?? (isNamed(by) ? by : null);
  return [
    {
      id: peer,
      epoch: reign?.epoch ?? own[0],
      mode,
      at: (decision ?? compares).at,
      lines,
      leader,
      zxid: own,
      had: theirs,
      kept: isAhead ? own : keptOf(theirs, elected),
      isForced: refusal !== undefined,
    },
  ];
}

const isBefore = (a: Seen, b: Seen): boolean => (a.quotes[0]?.id ?? 0) < (b.quotes[0]?.id ?? 0);
