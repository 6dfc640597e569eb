import { expect } from 'vitest';
import { isRunning } from '../../../../engine/kernel/world';
import { explanations } from '../../explain';
import { outcomeIn } from '../../explain/commit/group';
import type { CommitTrace } from '../commit-fixture';
import { canFinish } from './commit-truths';

const { explainer } = explanations['paxos-commit'];

export const answersIn = (trace: CommitTrace) =>
  trace.head.world.processes.flatMap(({ id }) =>
    explainer.questions(trace, trace.head.world, { type: 'process', id }).map((question) => {
      const sentences = explainer.answer(trace, trace.head.world, question).map(({ sentence }) => sentence);
      return { question, sentences };
    }),
  );

/** Checks the answers to "Why?" at the end of a run, and returns their reasons. */
export function checkedReasons(trace: CommitTrace, seed: number): readonly string[] {
  const { config } = trace.setup;
  const left = trace.head.world.processes.filter((each) => config.acceptors.includes(each.id) && isRunning(each));
  const { decision } = outcomeIn(trace);
  // A paused acceptor does not notice that its votes are on disk, so the milestones lack them.
  const isPaused = left.some(({ status }) => status === 'paused');
  return answersIn(trace).map(({ sentences }) => {
    const [, reason] = sentences.map(({ id }) => id.split('.').at(-1));
    expect(reason, `seed ${seed}`).toBeDefined();
    if (reason === 'notTold' && !isPaused) expect({ seed, decision }).not.toEqual({ seed, decision: null });
    if (reason === 'notSaved') expect({ seed, decision }).toEqual({ seed, decision: null });
    if (reason === 'tooFewLeft' || reason === 'onlyCoordinator')
      expect({ seed, isEnough: canFinish(trace) }).toEqual({ seed, isEnough: false });
    return reason ?? '';
  });
}
