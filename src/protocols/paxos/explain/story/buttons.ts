import type { Buttons } from '../../../../engine/contract/buttons';
import { isRunning, nameIn, type Running, type World } from '../../../../engine/kernel/world';
import { buttonText, impossible, largestMinority, requestTo } from '../../../shared/buttons';
import type { Paxos } from '../../model/state';
import { say } from './parts';

export const values: readonly string[] = ['x', 'y', 'z'];
export const nextValue = ({ requests }: World<Paxos>): string => values[requests.length % values.length] ?? '';

export const buttons: Buttons<Paxos> = {
  role: () => 'proposer',
  /** Of the proposers that are still at work, the one with the highest ballot. */
  leader(world) {
    const active = proposersIn(world).filter((each) => !hasLearned(each) && (hasValue(each) || ballotOf(each) > 0));
    return active.toSorted((a, b) => ballotOf(b) - ballotOf(a))[0]?.id ?? null;
  },
  minority: (world, leader) => largestMinority(world, world.setup.config.acceptors, leader),
  requestName: say('verb.propose'),
  request(world) {
    const { quorums, proposers } = world.setup.config;
    const able = proposersIn(world).filter((each) => each.status === 'up' && !hasLearned(each));
    // A proposer keeps its first value. In Fast Paxos, the first proposer coordinates, and the others bring the values.
    const free = able.filter((each) => !hasValue(each));
    const target = free.find(({ id }) => quorums.type !== 'fast' || id !== proposers[0]) ?? free[0] ?? able[0];
    if (target !== undefined) return requestTo(world, target.id, `propose ${nextValue(world)}`);
    return proposersIn(world).some(hasLearned) ? { type: 'decided' } : impossible(say('button.noProposer'));
  },
  requestFields: [{ label: buttonText('value'), word: 2 }],
  /** A rival with another value shows why a chosen value stays. */
  invitation(world) {
    const request = buttons.request(world);
    const chosen = proposersIn(world).find(hasLearned)?.state.context.learned ?? null;
    const value = nextValue(world);
    if (request.type !== 'possible' || chosen === null || chosen === value) return null;
    const values = { name: nameIn(world, request.target), value, chosen };
    return {
      request: { says: say('invite.propose', values), command: request.command },
      because: say('invite.propose.because', values),
    };
  },
};

const proposersIn = ({ processes, setup }: World<Paxos>): readonly Running<Paxos>[] =>
  processes.filter((each) => isRunning(each)).filter(({ id }) => setup.config.proposers.includes(id));
const hasLearned = ({ state }: Running<Paxos>): boolean => state.context.learned !== null;
const hasValue = ({ state }: Running<Paxos>): boolean => state.context.proposer.wanted !== null;
const ballotOf = ({ state }: Running<Paxos>): number => state.context.proposer.ballot;
