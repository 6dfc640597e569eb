import type { WritableRule } from '../../../engine/contract/exam';
import * as written from '../model/written';
import * as cases from './cases';

export const rules: readonly WritableRule[] = [
  {
    ...written.grantsVote,
    drawCase: cases.grantsVote,
    inputs: { candidate: 'number', votedFor: 'number | null', theirs: '{index, term}', mine: '{index, term}' },
    returns: 'boolean',
    body: [
      'if (votedFor !== null && votedFor !== candidate) return false;',
      'if (theirs.term !== mine.term) return theirs.term > mine.term;',
      'return theirs.index >= mine.index;',
    ],
  },
  {
    ...written.winsElection,
    drawCase: cases.winsElection,
    inputs: { votes: 'number', servers: 'number' },
    returns: 'boolean',
    body: ['return votes > servers / 2;'],
  },
  {
    ...written.acceptsEntries,
    drawCase: cases.acceptsEntries,
    inputs: { log: '{index, term}[]', prevLogIndex: 'number', prevLogTerm: 'number', entries: '{index, term}[]' },
    returns: 'boolean',
    body: ['if (prevLogIndex >= log.length) return false;', 'return log[prevLogIndex].term === prevLogTerm;'],
  },
  {
    ...written.mergeLog,
    drawCase: cases.mergeLog,
    inputs: { log: '{index, term}[]', prevLogIndex: 'number', entries: '{index, term}[]' },
    returns: '{index, term}[]',
    body: [
      'for (const entry of entries) {',
      '  if (entry.index < log.length && log[entry.index].term !== entry.term) log = log.slice(0, entry.index);',
      '  if (entry.index >= log.length) log.push(entry);',
      '}',
      'return log;',
    ],
  },
  {
    ...written.followerCommit,
    drawCase: cases.followerCommit,
    inputs: {
      commitIndex: 'number',
      leaderCommit: 'number',
      prevLogIndex: 'number',
      entryCount: 'number',
      lastIndex: 'number',
    },
    returns: 'number',
    body: ['return Math.max(commitIndex, Math.min(leaderCommit, prevLogIndex + entryCount));'],
  },
  {
    ...written.newMatchIndex,
    drawCase: cases.newMatchIndex,
    inputs: { confirmed: 'number', matchIndex: 'number', nextIndex: 'number', lastIndex: 'number' },
    returns: 'number',
    body: ['return Math.max(matchIndex, confirmed);'],
  },
  {
    ...written.leaderCommit,
    drawCase: cases.leaderCommit,
    inputs: { log: '{index, term}[]', currentTerm: 'number', commitIndex: 'number', matchIndex: 'number[]' },
    returns: 'number',
    body: [
      'for (let n = log.length - 1; n > commitIndex; n--) {',
      '  const copies = matchIndex.filter((match) => match >= n).length;',
      '  if (copies > matchIndex.length / 2 && log[n].term === currentTerm) return n;',
      '}',
      'return commitIndex;',
    ],
  },
];
