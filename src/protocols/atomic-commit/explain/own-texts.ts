import type { OwnTexts } from '../../../engine/contract/describe';

export const ownTexts: OwnTexts = {
  remarks: {
    'prepared-before-yes': ['obeyed', 'saves'],
    'decision-before-sent': ['obeyed'],
    'commit-needs-all-yes': ['obeyed'],
    'decision-before-ack': ['obeyed'],
    'acks-before-forgetting': ['obeyed'],
    'in-doubt-waits': ['saves'],
    'precommit-before-commit': ['obeyed'],
  },
  missing: {
    'prepared-before-yes': ['CanCommit', 'QUERY-TO-COMMIT'],
    'commit-needs-all-yes': ['VOTE'],
    'decision-before-ack': ['COMMIT'],
    'acks-before-forgetting': ['send'],
    'collecting-before-query': ['request'],
    'in-doubt-waits': ['decision'],
    'precommit-before-commit': ['VOTE'],
    'backup-precommits-first': ['STATE'],
  },
  checker: [
    'two-phase-commit.holds.two-outcomes',
    'three-phase-commit.holds.two-outcomes',
    'three-phase-commit.holds.blocked',
  ],
  deeds: [],
};
