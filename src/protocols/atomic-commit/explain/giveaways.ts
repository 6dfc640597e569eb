import type { Giveaways, Meaning } from '../../../engine/contract/annotator';
import type { LocalState, MessageType } from '../model/messages';
import type { RecordType } from '../model/records';
import type { AtomicCommit } from '../model/state';

/** The record that a message, or the state in it, stands for. Marks name no transaction, so all transactions share a fact. */
const records: Readonly<Partial<Record<MessageType | LocalState, RecordType>>> = {
  COMMIT: 'commit',
  doCommit: 'commit',
  committed: 'commit',
  ROLLBACK: 'abort',
  Abort: 'abort',
  aborted: 'abort',
  PreCommit: 'precommit',
  precommitted: 'precommit',
};

const stating = (fact: unknown): Meaning | null => (typeof fact === 'string' ? { states: fact } : null);

export const giveaways: Giveaways<AtomicCommit> = {
  ofMessage: (message) => stating(records[message.type === 'STATE' ? message.state : message.type]),
  ofMark(name, { record, decision, value }) {
    switch (name) {
      case 'logs':
        return stating(record);
      case 'decides':
      case 'recovers-decision':
        return stating(decision);
      case 'presumes-commit':
        return stating('commit');
      case 'presumes-abort':
        return stating('abort');
      case 'answer':
        return stating(value === 'ABORTED' ? 'abort' : value);
      default:
        return null;
    }
  },
};
