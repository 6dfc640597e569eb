import type { Mark } from '../model/account';
import { isSameLog } from '../model/log';
import type { Lines, Seen } from './lines';
import { epochOf, hasSeenElection, type ZooKeeperReign } from './reigns';
import { type Session, winnerOf } from './sessions';

const mark = (how: Mark['how'], epoch: number, event: Seen, leader: string | null = null): Mark => ({
  how,
  epoch,
  leader,
  cluster: null,
  event,
});

/** What each server's own lines show of its file `currentEpoch`. A vote in another log can have waited in a queue since long before. */
export function marksOf(log: Lines, sessions: readonly Session[], reigns: readonly ZooKeeperReign[]): readonly Mark[] {
  const reignOf = new Map(reigns.flatMap((reign) => reign.sessions.map((session) => [session, reign] as const)));
  return sessions.flatMap((session) => {
    const { by, votes, events } = session;
    const { start, noEpoch, serves, gets, upToDate, inEpoch } = events;
    const own = votes.find(({ sender, leader, state }) => sender === by && leader === by && state === 'LOOKING');
    const loaded = noEpoch ?? (own && start && isSameLog(start, own) ? own : undefined);
    const [reign, winner] = [reignOf.get(session), winnerOf(votes)];
    const synced = upToDate ?? inEpoch ?? (events.vote?.isOld ? gets : undefined);
    return [
      ...(loaded ? [mark('loads', loaded.epoch, loaded)] : []),
      ...(own ? [mark('holds', own.epoch, own)] : []),
      ...(serves ? [mark('supports', serves.epoch, serves, by), mark('holds', serves.epoch, serves)] : []),
      ...(gets && reign && (synced || hasSupported(session, reign, log))
        ? [mark(hasSupported(session, reign, log) ? 'supports' : 'catchesUp', reign.epoch, synced ?? gets, reign.id)]
        : []),
      ...(upToDate && !reign ? [mark('catchesUp', 0, upToDate)] : []),
      ...(upToDate && winner !== null ? [mark('holds', epochOf(session, winner), upToDate)] : []),
      ...(inEpoch ? [mark('holds', inEpoch.epoch, inEpoch)] : []),
    ];
  });
}

/** Whether the leader has counted it for its quorum. Without that line, whether it took part in the election. */
function hasSupported(session: Session, { id, serves, sessions }: ZooKeeperReign, log: Lines): boolean {
  const { by, first } = session;
  if (serves === null || serves.supporters.length === 0) return hasSeenElection(session, id, log);
  const isFirst = sessions.find((each) => each.by === by && each.events.gets) === session;
  return isFirst && serves.supporters.includes(by) && serves.at >= first.at;
}
