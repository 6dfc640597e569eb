import type { MessageLabel } from '../../../engine/contract/annotator';
import type { CommitMessage } from '../model/messages';

/** The beginning of a label. A message in flight has room only for this. */
export function messageName(message: CommitMessage): string {
  if (message.type === 'VOTE') return `VOTE ${message.vote}`;
  if (message.type === 'STATE') return `STATE ${message.state}`;
  return message.type === 'ACKNOWLEDGMENT' ? 'ACK' : message.type;
}

/** Most runs have only the transaction T1, so a label names only the others. */
export function label(message: CommitMessage): MessageLabel {
  const values = { name: messageName(message), tx: message.tx };
  return { id: 'atomic-commit.label.plain', values, isRefusal: message.type === 'VOTE' && message.vote === 'NO' };
}
