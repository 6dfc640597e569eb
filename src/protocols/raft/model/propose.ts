import type { RequestId } from '../../../engine/kernel/ids';
import type { Command } from './commands';
import { replicate } from './leading';
import { append, lastIndex } from './log';
import type { RaftError } from './state';
import { know, reply, type Turn, write } from './turn';

/**
 * Figure 3.1, second rule for leaders. The client waits until its entry is applied. An earlier answer could confirm a
 * write that the next leader overwrites.
 */
export function propose(turn: Turn, request: RequestId, command: Command): void {
  const { stable, waiting } = turn.context;
  const log = append(stable.log, { term: stable.term, command });
  write(turn, { log });
  know(turn, { waiting: [...waiting, { request, index: lastIndex(log), term: stable.term }] });
  replicate(turn);
}

/** With `NOTLEADER`, the client also gets the id of the leader, so that it need not try all servers (section 6.2). */
export const refuse = (turn: Turn, request: RequestId, error: RaftError): void => {
  const { leader } = turn.context;
  reply(turn, request, { error, value: error === 'NOTLEADER' && leader !== null ? String(leader) : null });
};
