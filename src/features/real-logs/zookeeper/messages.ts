import type { Message } from '../model/clocks';
import type { Lines, Seen } from './lines';

// Rounds begin anew with each start.
const sent = (key: string, event: Seen): Message => ({ key, isSent: true, event, isUnique: false });
const received = (key: string, event: Seen): Message => ({ key, isSent: false, event, isUnique: false });
const voteKey = (sender: string, { round, leader, epoch, zxid }: Seen<'vote'>): string =>
  `${sender} votes ${round} ${leader} ${epoch} ${zxid}`;

/**
 * Votes and syncs, which appear in two logs. A server can log its own vote after its peers do. So a vote leaves no earlier than
 * its cause: the start of the election, or the vote that the server has adopted.
 */
export const messages = (log: Lines): readonly Message[] =>
  [...log.byServer].flatMap(([id, events]) => {
    let looking: Seen<'looking'> | null = null;
    return events.flatMap((event): Message[] => {
      if (event.kind === 'looking') looking = event;
      if (event.kind === 'vote' && event.state === 'LOOKING') {
        const cause = event.leader === id ? looking : event;
        return [received(voteKey(event.sender, event), event), ...(cause ? [sent(voteKey(id, event), cause)] : [])];
      }
      if (event.kind === 'elected') return looking ? [sent(`${id} joins ${looking.zxid}`, event)] : [];
      if (event.kind === 'compares')
        return [
          received(`${event.peer} joins ${event.theirs}`, event),
          sent(`${event.peer} syncs ${event.theirs} ${event.own}`, event),
        ];
      return event.kind === 'gets' && looking ? [received(`${id} syncs ${looking.zxid} ${event.zxid}`, event)] : [];
    });
  });
