import type { Handling } from '../../../engine/contract/algorithm';
import { algorithmOf } from '../../../engine/contract/algorithm';
import type { Claim } from '../../../engine/contract/story';
import { nameIn } from '../../../engine/kernel/world';
import type { TextFiles, Texts } from '../../package';
import type { ClaimKind } from '../explain/story/kinds';
import type { Raft } from '../model/state';
import { applying, onSaved, onStart } from './all-servers';
import { reads, sessions } from './clients';
import { election } from './election';
import { members, transfer } from './members';
import { catalogue } from './reading';
import { checkingQuorum, replication } from './replication';
import { snapshots } from './snapshots';
import { cardVariables, variables } from './variables';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });
export const catalogueOf = (): string => catalogue;

const handlers = [
  onStart,
  onSaved,
  ...election,
  ...replication,
  applying,
  sessions,
  ...reads,
  ...snapshots,
  ...members,
  ...transfer,
  checkingQuorum,
];

const linesOfClaims = {
  votes: ['vote.grants'],
  votesIn: ['vote.grants'],
  votesAgain: ['vote.grants'],
  votesForOlder: ['vote.grants'],
  enoughVotes: ['vote.grants'],
  firstEntry: ['lead.noOp'],
  unansweredRead: ['confirm.commit', 'confirm.majority'],
} satisfies Partial<Record<ClaimKind, readonly string[]>>;

const obstaclesOfClaims = { oldEntry: ['commit.rule'] } satisfies Partial<Record<ClaimKind, readonly string[]>>;

function fitsClaim({ kind, says: { values }, about: [subject] }: Claim, step: Handling<Raft>): boolean {
  // Its first subject is the leader. A deposed one can still count too.
  if (kind === 'oldEntry') return subject?.type === 'process' && subject.id === step.self;
  const { event } = step;
  if (event?.kind !== 'message' || event.message.type !== 'RequestVote') return true;
  return nameIn(step, event.from) === values.name && (values.term ?? event.message.term) === event.message.term;
}

export const algorithms = {
  raft: algorithmOf<Raft>({
    catalogue,
    handlers,
    variables,
    cardVariables,
    linesOfClaims,
    obstaclesOfClaims,
    fitsClaim,
  }),
};
