import { expect, it } from 'vitest';
import { nameIn } from '../../src/engine/kernel/world';
import { currentTrace } from '../../src/engine/runs/selectors';
import { standingOf } from '../../src/engine/story/standing';
import { seedsOf } from '../share';
import { afterAimedPresses } from './random-presses-aimed';
import { reachesMajority } from './shared-truths';

const eraOf = ({ state: { context } }) => context.role?.epoch ?? context.stable.term ?? context.lead.ballot;

/** The newest leader that serves and reaches a majority. It reads the states of the servers, and nothing of a story. */
const workingLeader = (past) =>
  past.head.world.processes
    .filter(
      ({ id, state }) =>
        reachesMajority(past, nameIn(past, id)) &&
        (state.context.role?.serves ?? ['leader', 'leading'].includes(state.value)),
    )
    .toSorted((a, b) => eraOf(b) - eraOf(a))[0];

it.each(['servers: 5', 'servers: 3; clients: {A: {}, B: {}}', 'protocol: raft', 'protocol: multi-paxos'])(
  'at the end of random plays with %s, the page names only a leader that can commit',
  (setup) => {
    for (const seed of seedsOf(5, 101)) {
      const { getState } = afterAimedPresses(setup, seed);
      getState().toEnd();
      const past = currentTrace(getState());
      const { id, values } = standingOf(past, getState().entry.story) ?? {};
      const leader = workingLeader(past);
      // Without a majority, the sentence must say who is stuck.
      const named =
        id === 'story.end.leads' ? values.name : (values?.leader ?? id?.match(/waits|leaderless|noQuorum/)?.[0]);
      if (leader === undefined) expect(named, `seed ${seed}`).toMatch(/waits|leaderless|noQuorum/);
      else if (id !== 'story.waits') expect(named, `seed ${seed}`).toBe(nameIn(past, leader.id));
    }
  },
);
