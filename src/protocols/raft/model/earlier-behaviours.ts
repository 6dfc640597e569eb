import type { EarlierImplementations } from '../../shared/earlier';
import { asGuards } from '../../shared/machine/implementations';
import type { actions } from './actions';
import { isCurrent } from './election';
import type { Arrival } from './messages';
import type { RaftContext } from './state';
import { know, reply, type Turn } from './turn';

type Actions = typeof actions;

/** What servers did in earlier revisions of the engine. Old runs depend on every detail here, so never change it. */
export const earlierBehaviours: readonly EarlierImplementations<Actions, RaftContext>[] = [
  {
    id: 'restart-forgets-lease',
    lastRevision: 2,
    actions: (later) => ({ renewPromise: () => {}, takeEntries: withoutLeases(later.takeEntries) }),
  },
  {
    id: 'newer-term-forgets-lease',
    lastRevision: 2,
    actions: (later) => ({ adoptTerm: withoutLeases(later.adoptTerm) }),
  },
  { id: 'refusal-erases-vote', lastRevision: 2, actions: () => ({ noteVote: noteLastAnswer }) },
  { id: 'old-pre-vote-counts', lastRevision: 2, guards: { isAboutNextTerm: () => true } },
  { id: 'old-refusal-confirms-leader', lastRevision: 2, guards: asGuards({ refusesThisTerm: isCurrent }) },
  { id: 'transfer-to-self-ignored', lastRevision: 2, actions: transferToSelfIgnored },
];

/** Runs an action of a follower as if no leader relied on a lease. */
function withoutLeases<E>(act: (turn: Turn, event: E) => void): typeof act {
  return (turn, event) => {
    const { config } = turn.context;
    if (config.reads !== 'lease') return act(turn, event);
    const inner: Turn = { context: { ...turn.context, config: { ...config, reads: 'leader' } }, effects: turn.effects };
    const before = inner.context;
    act(inner, event);
    if (inner.context !== before) turn.context = { ...inner.context, config };
  };
}

function noteLastAnswer(turn: Turn, { from, message }: Arrival<'Vote' | 'PreVoteReply'>): void {
  const { role } = turn.context;
  if (role.type === 'candidate') know(turn, { role: { ...role, votes: { ...role.votes, [from]: message.granted } } });
}

function transferToSelfIgnored(later: Actions): Partial<Actions> {
  const answerAtLeader: typeof later.answerAtLeader = (turn, event) => {
    const { id, request } = event;
    if (request.type === 'transfer' && request.to === turn.context.self) reply(turn, id, { error: null, value: null });
    else later.answerAtLeader(turn, event);
  };
  return { answerAtLeader };
}
