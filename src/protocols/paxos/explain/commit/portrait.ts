import type { ProcessFigure } from '../../../../engine/contract/describe';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { fieldsOf, figureOf, portraitOf, tag } from '../../../shared/portrait';
import type { CommitMessage, PaxosCommit, Vote } from '../../model/commit/state';
import { textOf } from '../../model/commit/votes';
import { commitLabel } from '../label';
import { manner } from '../looks';
import { diagrams } from './diagrams';
import { contextOf, type Member, mainPlace, stableOf } from './group';
import { writeRequest } from './request-words';

export const portrait = portraitOf<PaxosCommit>({
  ...{ ...manner, request: writeRequest, process: figure, details },
  idFacts: new Set([...manner.idFacts, 'free', 'payer', 'missing', 'participant']),
  families: {
    ...{ BeginCommit: 'request', Finish: 'request', Prepare: 'question', NewBallot: 'question' },
    ...{ Promise: 'vote', Refused: 'rollback', Vote: 'proposal', Accept: 'proposal', Accepted: 'ack' },
    ...{ Commit: 'commit', Abort: 'commit' },
  },
  diagrams,
  label: commitLabel,
  requestLabel: (request) =>
    request.type === 'transfer' ? { id: 'story.transfer', values: { amount: request.amount, payer: 'none' } } : null,
});

const votesText = (votes: readonly (Vote | null)[]): string => votes.map(textOf).join(', ');

function details(message: CommitMessage) {
  const fields = {
    ...('ballot' in message && { ballot: message.ballot }),
    ...('promised' in message && { promised: message.promised }),
    ...('value' in message && { value: message.value }),
    ...('values' in message && { value: message.values.join(', ') }),
    ...('votes' in message && { votes: votesText(message.votes) }),
    ...('amount' in message && { amount: message.amount }),
  };
  return { fields, label: String(fields.ballot ?? fields.value ?? '') };
}

function figure(member: Member, world: World<PaxosCommit>): ProcessFigure {
  const context = contextOf(member);
  const { balance, redo, promised, votes } = stableOf(member);
  const own = figureOf(member, mainPlace(member));
  if (member.kind === 'participant')
    return { ...own, tags: [tag('balance', balance)], fields: context === null ? [] : fieldsOf([['redo', redo]]) };
  const isAcceptor = world.setup.config.acceptors.includes(member.id);
  const names = world.setup.config.participants.map((id) => nameIn(world, id));
  const held = isAcceptor ? names.map((name, i) => [name, textOf(votes[i] ?? null)] as const) : [];
  return {
    ...own,
    tags: [isAcceptor ? tag('promised', promised) : tag('ballot', context?.ballot ?? null)],
    fields: fieldsOf([...held, ...(context === null ? [] : [['ballot', context.ballot] as const])]),
  };
}
