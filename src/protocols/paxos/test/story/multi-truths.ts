import { toArray } from '../../../../engine/kernel/vector';
import { chosenValue, contextOf, stateOf } from '../../explain/multi/cluster';
import { story } from '../../explain/multi/story';
import type { MultiPaxos } from '../../model/multi/state';
import { processNamed, reached } from './evidence';
import type { Told, Truth } from './problems';

const isIn =
  (state: string): Truth<MultiPaxos> =>
  (past, { name, ballot }) => {
    const server = processNamed(past, name);
    return stateOf(server) === state && (state === 'following' || contextOf(server)?.lead?.ballot === ballot);
  };

export const multiTruths: Told<MultiPaxos> = {
  ...{
    story,
    wrongCards: () => [],
    lasting: {
      'claim.multi': ({ setup }, { count }) => setup.config.servers.length === count,
      'claim.notLeader': ({ head }) => {
        const outcome = toArray(head.world.requests).at(-1)?.outcome;
        return outcome?.type === 'answered' && outcome.result.error === 'NOTLEADER';
      },
      'claim.wantsToLead': isIn('preparing'),
      'claim.preparesFor': isIn('preparing'),
      'claim.leadsAll': isIn('leading'),
      'claim.leadsOnce': isIn('leading'),
      'claim.finishes': (past, { name }) => stateOf(processNamed(past, name)) === 'leading',
      'claim.givesUp': isIn('following'),
      'because.leadsAll': ({ setup }) => setup.config.prepares === 'once',
      'because.leadsAlone': (past, { name }) => stateOf(processNamed(past, name)) === 'leading',
      'claim.slotKnown': (past, { slot, value }) => chosenValue(past.head.world, Number(slot)) === value,
      'claim.catchesUp': (past, { name, slot }) => contextOf(processNamed(past, name)).stable.slots.open > slot,
      'claim.lost': ({ head }, { value }) =>
        toArray(head.world.requests).some(
          ({ request, outcome }) =>
            request.value === value && outcome?.type === 'answered' && outcome.result.error === 'LOST',
        ),
      'claim.stepsDown': (past, { name }) =>
        processNamed(past, name)?.status !== 'up' || stateOf(processNamed(past, name)) !== 'leading',
    },
  },
  first: {
    'claim.slotChosen': (past, { slot, value }) =>
      chosenValue(past.head.world, Number(slot)) === value &&
      reached(past, 'chosen').every(({ facts }) => facts.slot !== slot),
  },
};
