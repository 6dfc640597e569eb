import type { Fate, Receipts } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import type { ClientRequest, World } from '../../../../engine/kernel/world';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { isConfirmed, ruledOut, targetWhileWaiting } from '../../../shared/receipts/request-history';
import { type Command, voteIn } from '../../model/multi/slots';
import type { MultiPaxos } from '../../model/multi/state';
import { hopelessPhase } from '../in-vain';
import { say } from '../story/parts';
import { chosenCommand, contextOf, isReplaced, reachesQuorum, stableOf, stateOf } from './cluster';

export const receipts: Receipts<MultiPaxos> = {
  whyOpen: say('because.nextWrite'),
  truth: (past, asked) => ({ fate: fateOf(past, asked) }),
  availability(world) {
    const { proposers, prepares } = world.setup.config;
    const up = world.processes.filter(({ id, status }) => status === 'up' && proposers.includes(id));
    const leading = up.filter(
      (each) => stateOf(each) === 'leading' && !isReplaced(world, contextOf(each)?.lead?.ballot ?? 0),
    );
    if (prepares === 'once' && leading.some(({ id }) => reachesQuorum(world, id))) return 'writable';
    if (up.every(({ id }) => hopelessPhase(world, id))) return 'stuck';
    // With a ballot for each value, a write needs no leader.
    return prepares === 'once' ? 'recovering' : 'writable';
  },
};

function fateOf(past: Past<MultiPaxos>, asked: ClientRequest<MultiPaxos>): Fate | null {
  const { world } = past.head;
  const slot = contextOf(targetWhileWaiting(past, asked))?.waiting.find(({ request }) => request === asked.id)?.slot;
  if (slot === undefined) return asked.outcome === null ? null : { type: 'dropped' };
  const votes = world.processes
    .flatMap((server) => [stableOf(server), server.disk.stable, server.disk.writing?.stable])
    .flatMap((stable) => (stable && voteIn(stable.slots, slot)) ?? []);
  const isOwn = (command: Command | null): boolean => command?.request === asked.id;
  const chosen = [chosenCommand(world, slot) ?? [], votes.filter((vote) => vote.chosen)].flat();
  if (chosen.some(isOwn)) return { type: chosen.every(isOwn) ? 'tookEffect' : 'inconsistent' };
  const hasCopy = (): boolean => votes.some(isOwn) || sentCommands(world).some(isOwn);
  if (chosen.length === 0 && hasCopy()) return null;
  return ruledOut(past, {
    isConfirmed: isConfirmed(asked),
    hasCopy,
    isInLog: (server) => isOwn(voteIn(stableOf(server).slots, slot)),
  });
}

/** The commands in messages, and in the promises that a future leader has collected. */
const sentCommands = (world: World<MultiPaxos>): readonly (Command | null)[] => [
  ...world.processes
    .flatMap((server) => (stateOf(server) === 'leading' ? [] : (contextOf(server)?.lead?.promises ?? [])))
    .flatMap(({ votes }) => votes),
  ...comingMessages(world).flatMap((each): readonly (Command | null)[] => {
    if (each.type === 'Promise') return each.votes;
    return each.type === 'Accept' ? [each] : each.type === 'Chosen' ? each.commands : [];
  }),
];
