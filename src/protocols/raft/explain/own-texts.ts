import type { OwnTexts } from '../../../engine/contract/describe';

export const ownTexts: OwnTexts = {
  remarks: {
    'one-vote-a-term': ['obeyed', 'saves'],
    'vote-on-disk': ['end', 'obeyed'],
    'votes-of-this-term': ['obeyed'],
    'entries-on-disk': ['obeyed', 'saves'],
    'previous-entry-matches': ['disks'],
    'cuts-only-conflicts': ['obeyed', 'saves'],
    'match-what-was-sent': ['lesson', 'disks', 'obeyed', 'saves'],
    'commit-what-was-sent': ['disks', 'saves'],
    'commits-own-term': ['end', 'lesson', 'disks', 'obeyed', 'saves'],
    'changes-after-own-commit': ['lesson', 'saves'],
    'one-change-at-a-time': ['saves'],
    'reads-confirm-leader': ['saves'],
    'reads-after-own-commit': ['crux', 'saves'],
    'remembers-answers': ['lesson', 'crux'],
    'sessions-in-snapshot': ['obeyed'],
  },
  missing: {
    'vote-on-disk': ['RequestVote'],
    'entries-on-disk': ['AppendEntries'],
    'previous-entry-matches': ['AppendEntries'],
    'commit-what-was-sent': ['AppendEntries'],
    'commits-own-term': ['Appended'],
    'changes-after-own-commit': ['request'],
    'one-change-at-a-time': ['request'],
    'reads-confirm-leader': ['request'],
    'sessions-in-snapshot': ['AppendEntries'],
  },
  checker: ['arrow', 'blocks', 'entries', 'staysFilled', 'holds.stale-read'],
  deeds: [],
};
