import type { KeySentences } from '../../../../engine/contract/key-sentences';
import type { Claim, StorySentence } from '../../../../engine/contract/story';
import type { Setup } from '../../../../engine/kernel/world';
import { sharedKeySentences, twoLines } from '../../../shared/key-sentences';
import type { AtomicCommit, CommitConfig } from '../../model/state';
import type { ClaimKind } from './kinds';
import { fact, say } from './parts';

type Table = KeySentences<ClaimKind | 'resent'>;
type OneLine = (claim: Claim) => StorySentence | null;

export const keySentences = ({ config: { variant } }: Setup<AtomicCommit>): Table => tables[variant];

function line(id: string, make = say): OneLine {
  return ({ says }) => make(`key.${id}`, says.values);
}

/** Each of these surprises has a line of its own. Any other keeps the claim whole. */
function lineFor(surprises: readonly string[], make = say): OneLine {
  return ({ kind, says, because }) => {
    const surprise = surprises.find((each) => each === because?.surprise);
    return surprise === undefined ? null : make(`key.${kind}.${surprise}`, says.values);
  };
}

const voting: readonly ClaimKind[] = ['yes', 'yes.book', 'allYes'];
/** A participant does what was decided. If it did the opposite, its claim would be an alarm. */
const obeying: readonly ClaimKind[] = ['told.commit', 'told.abort', 'untouched', 'answered'];

const common: Table = {
  ...sharedKeySentences,
  queued: { covers: voting },
  refuse: {},
  yes: { says: line('yes', fact), covers: voting },
  allYes: {},
  no: { saysUnusual: lineFor(['funds', 'unable'], fact), covers: voting },
  abort: { saysUnusual: lineFor(['no', 'late', 'silent', 'unconfirmed'], fact), covers: obeying },
  found: { covers: obeying },
  foundNothing: { saysUnusual: lineFor(['unsafe']), covers: obeying },
  learnt: { covers: obeying },
  resent: { covers: obeying },
  asks: {},
  peer: {},
  'told.commit': {},
  'told.abort': {},
  untouched: {},
  answered: { saysUnusual: lineFor(['presumption']) },
  'all.commit': {},
  'all.abort': { saysUnusual: lineFor(['unasked']) },
  'dies.undecided': { says: line('dies.undecided', fact) },
  'returns.inDoubt': {},
  'returns.known': {},
  'returns.free': {},
};

const twoPhase: Table = {
  ...common,
  idle: { says: line('idle'), opening: twoLines(say, 'opening.idle') },
  transfer: { covers: voting, opening: twoLines(say, 'opening.votes') },
  commit: { says: line('commit', fact), covers: obeying, opening: twoLines(say, 'opening.decides') },
  forgets: { says: line('forgets', fact), covers: obeying },
};

const threePhase: Table = {
  ...common,
  idle: { says: line('idle'), opening: twoLines(say, 'opening.idle', 'threePhase') },
};

const book: Table = {
  ...threePhase,
  transfer: { covers: voting, opening: twoLines(say, 'opening.asks') },
  'yes.book': { covers: voting },
  precommits: {
    says: line('precommits', fact),
    covers: ['precommitted.book'],
    opening: twoLines(say, 'opening.precommits'),
  },
  'precommitted.book': {},
  commit: { says: line('commit.book', fact), covers: obeying, opening: twoLines(say, 'opening.commits') },
  'timer.commit': { says: line('timer.commit', fact) },
  'timer.abort': { says: line('timer.abort', fact) },
};

const skeen: Table = {
  ...threePhase,
  transfer: { covers: voting, opening: twoLines(say, 'opening.votes', 'skeen') },
  precommits: {
    says: line('precommits', fact),
    covers: ['precommitted.skeen'],
    opening: twoLines(say, 'opening.precommits', 'skeen'),
  },
  'precommitted.skeen': {},
  commit: { says: line('commit.skeen', fact), covers: obeying, opening: twoLines(say, 'opening.commits') },
  withoutSome: { says: line('withoutSome'), covers: obeying },
  takesOver: { says: line('takesOver', fact) },
  spreads: {},
  'leads.commit': { says: line('leads.commit', fact), covers: obeying },
  'leads.abort': { says: line('leads.abort', fact), covers: obeying },
};

const tables: Readonly<Record<CommitConfig['variant'], Table>> = {
  'presumed-nothing': twoPhase,
  'presumed-abort': twoPhase,
  'presumed-commit': {
    ...twoPhase,
    commit: {
      says: line('commit.presumed', fact),
      covers: ['forgets', ...obeying],
      opening: twoLines(say, 'opening.decides', 'presumed'),
    },
  },
  book,
  skeen,
};
