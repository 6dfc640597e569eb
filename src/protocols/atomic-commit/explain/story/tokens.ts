import type { Token } from '../../../../engine/contract/story';
import { voteToken } from '../../../shared/story';
import type { CommitMessage, LocalState } from '../../model/messages';
import { messageName } from '../label';
import { decisionToken, precommitToken, say, token } from './parts';

/** Their marks are their names already. */
const spelledOut: readonly CommitMessage['type'][] = ['CanCommit', 'PreCommit', 'COMMIT', 'Abort'];

export const tokens = (message: CommitMessage): readonly Token[] => [
  {
    ...tokenOf(message),
    ...(!spelledOut.includes(message.type) && { name: messageName(message) }),
    wave: `${message.type} ${message.tx}`,
  },
];

function tokenOf(message: CommitMessage): Token {
  switch (message.type) {
    case 'QUERY-TO-COMMIT':
      return token('question', 'commit?');
    case 'CanCommit':
      return token('question', 'CanCommit?');
    case 'VOTE':
      return voteToken(message.vote === 'YES');
    case 'PreCommit':
      return precommitToken;
    case 'ACK':
    case 'ACKNOWLEDGMENT':
      return token('yes', 'ACK');
    case 'COMMIT':
    case 'doCommit':
      return decisionToken('commit');
    case 'ROLLBACK':
    case 'Abort':
      return decisionToken('abort');
    case 'DECISION-REQUEST':
      return saying('question', '?', 'outcome');
    case 'UNCERTAIN':
      return saying('notice', '–', 'uncertain');
    case 'TERMINATE':
      return saying('notice', '!', 'lead');
    case 'STATE-REQUEST':
      return saying('question', '?', 'state');
    case 'STATE':
      return stateToken(message.state);
  }
}

/** A sign that needs no language, and what the message says, in people's words. */
const saying = (form: Token['form'], sign: string, says: string): Token =>
  token(form, sign, { caption: say(`token.${says}`) });

/** An answer looks like the newest record of its sender. */
function stateToken(state: LocalState): Token {
  switch (state) {
    case 'precommitted':
      return precommitToken;
    case 'committed':
      return decisionToken('commit');
    case 'aborted':
      return decisionToken('abort');
    default:
      return saying('notice', '–', 'uncertain');
  }
}
