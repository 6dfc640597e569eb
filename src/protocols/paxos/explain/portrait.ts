import type { ProcessFigure } from '../../../engine/contract/describe';
import { fieldsOf, figureOf, portraitOf, tag } from '../../shared/portrait';
import { textOf } from '../model/ballots';
import type { Paxos } from '../model/state';
import { diagrams } from './diagrams';
import { contextOf, hasRole, type Member, phaseOf, stableOf } from './group';
import { label } from './label';
import { detailsOf, manner, phases } from './looks';

/** What all variants for one value share. */
export const looks = {
  ...{ ...manner, families: { Propose: 'request', ...phases, Any: 'proposal' }, process: memberFigure },
  label,
  details: detailsOf(['ballot', 'value', 'accepted', 'promised'], ['ballot', 'value']),
};
export const portrait = portraitOf<Paxos>({
  ...looks,
  // Without a main proposer, the chart has only the two phases of the paper and the way back.
  diagrams,
});

/** A process with all roles shows what it does as a proposer. */
const mainRole = (kind: Paxos['kind']) => (kind === 'server' ? 'proposer' : kind);

function memberFigure(member: Member): ProcessFigure {
  const context = contextOf(member);
  const { promised, accepted } = stableOf(member);
  const figure = figureOf(member, phaseOf(member, mainRole(member.kind)));
  const tags = hasRole(member, 'acceptor')
    ? [tag('promised', promised), tag('accepted', accepted && textOf(accepted))]
    : hasRole(member, 'proposer')
      ? [tag('ballot', context?.proposer.ballot ?? null)]
      : [tag('learned', context?.learned ?? null)];
  if (context === null) return { ...figure, tags };
  const { ballot, wanted, proposal, promises, acceptedBy } = context.proposer;
  const asAcceptor = fieldsOf([
    ['promised', promised],
    ['accepted', accepted && textOf(accepted)],
  ]);
  const asProposer = fieldsOf([
    ['ballot', ballot],
    ['wants', wanted],
    ['proposes', proposal && textOf(proposal)],
    ['promises', promises.length],
    ['acceptedBy', acceptedBy.length],
  ]);
  const fields = [
    ...(hasRole(member, 'acceptor') ? asAcceptor : []),
    ...(hasRole(member, 'proposer') ? asProposer : []),
    ...fieldsOf([['learned', context.learned]]),
  ];
  return { ...figure, tags, fields };
}
