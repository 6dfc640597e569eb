import { unreachable } from '../../../../kernel/assert';
import type { Token } from '../../../../kernel/story';
import { nameIn, type World } from '../../../../kernel/world';
import { sendersTo } from '../../../shared/upcoming';
import { termAt } from '../../model/log';
import type { RaftMessage } from '../../model/messages';
import type { Raft } from '../../model/state';
import { contextOf, isOpen } from '../cluster';
import { say } from './say';

/** More entries than this become one token with the number of entries. */
const mostEntries = 3;

/** What a message will change on the card of its receiver. Most heartbeats change nothing. */
export function tokens(message: RaftMessage, world: World<Raft>): readonly Token[] {
  const { term } = message;
  const token = (form: Token['form'], label: string, more: Partial<Token> = {}): Token => ({
    ...{ form, label, era: term, final: false, wave: `${form} ${term} ${label}` },
    ...more,
  });
  const named = (id: string): Partial<Token> => ({ caption: { says: say(`token.${id}`), name: message.type } });
  switch (message.type) {
    case 'RequestVote':
      return [token('ballot', nameIn(world, message.candidate), { era: 'vacant', ...named('vote') })];
    case 'PreVote':
      return [token('ballot', nameIn(world, message.candidate), { era: 'vacant' })];
    case 'Vote':
    case 'PreVoteReply':
      return [token(message.granted ? 'yes' : 'no', '', { era: 'vacant' })];
    case 'AppendEntries': {
      const { entries } = message;
      if (entries.length === 0 && tellsCommit(message, world))
        return [token('entry', String(term), { final: true, ...named('commit') })];
      if (entries.length > mostEntries) return [token('snapshot', `+${entries.length}`, named('copy'))];
      return entries.map((entry) => token('entry', String(entry.term), { era: entry.term, ...named('copy') }));
    }
    case 'Appended':
      return message.count === 0 ? [] : [token('yes', '')];
    case 'Refused':
      return [token('no', '')];
    case 'InstallSnapshot':
      return [token('snapshot', `1–${message.snapshot.last.index}`, { final: true })];
    case 'TimeoutNow':
      return [token('notice', '!')];
    case 'ReadIndex':
      return [token('question', '?')];
    case 'ReadIndexReply':
      return [token('notice', String(message.index), { final: true })];
    default:
      return unreachable(message);
  }
}

/** Whether a heartbeat on its way tells its receiver that an entry of this term is committed. */
function tellsCommit(message: Extract<RaftMessage, { type: 'AppendEntries' }>, world: World<Raft>): boolean {
  const { term, commitIndex } = message;
  return world.processes.some((server) => {
    const context = contextOf(server);
    if (context === null || context.commitIndex >= commitIndex || termAt(context.stable.log, commitIndex) !== term)
      return false;
    return sendersTo(world, server.id, (each) => each === message).some((from) => isOpen(world, from, server.id));
  });
}
