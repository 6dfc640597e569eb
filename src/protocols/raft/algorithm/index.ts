import type { Handling } from '../../../engine/kernel/algorithm';
import { algorithmOf, type Value } from '../../../engine/kernel/algorithm';
import type { Claim } from '../../../engine/kernel/story';
import type { Setup } from '../../../engine/kernel/world';
import { nameIn } from '../../../engine/kernel/world';
import type { TextFiles, Texts } from '../../package';
import { namesOf } from '../../shared/algorithm';
import type { ClaimKind } from '../explain/story/kinds';
import { votersFor } from '../model/leading';
import { entriesAfter, lastIndex } from '../model/log';
import type { Raft, RaftSnapshot } from '../model/state';
import { applying, onSaved, onStart } from './all-servers';
import { reads, sessions } from './clients';
import { election } from './election';
import { members, transfer } from './members';
import { catalogue, say } from './reading';
import { checkingQuorum, replication } from './replication';
import { snapshots } from './snapshots';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });

const shownEntries = 10;

/** The box "State" of figure 2. A log shows the terms of its entries, and the leader's lists skip the leader. */
function variables({ context }: RaftSnapshot, setup: Setup<Raft>): Readonly<Record<string, Value>> {
  const { stable, commitIndex, role } = context;
  const hidden = Math.max(stable.log.base.index, lastIndex(stable.log) - shownEntries);
  const terms = entriesAfter(stable.log, hidden).map(({ term }) => term);
  const log = [...(hidden > 0 ? ['…'] : []), ...terms].join(' ') || say('value.empty');
  const all = { currentTerm: stable.term, votedFor: namesOf(setup, stable.votedFor), log, commitIndex };
  if (role.type === 'follower') return all;
  if (role.type === 'candidate') return { ...all, votes: namesOf(setup, votersFor(context)) };
  const list = (field: 'next' | 'match'): string =>
    setup.processes.flatMap(({ id, name }) => (role.peers[id] ? `${name}:${role.peers[id][field]}` : [])).join(' ') ||
    '–';
  return { ...all, nextIndex: list('next'), matchIndex: list('match') };
}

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
  raft: algorithmOf<Raft>({ catalogue, handlers, variables, linesOfClaims, obstaclesOfClaims, fitsClaim }),
};
