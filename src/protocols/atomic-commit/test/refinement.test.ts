import { expect, it } from 'vitest';
import { questionFor, smallSetup } from '../../../engine/checker/question';
import { finished, search } from '../../../engine/checker/search';
import { spaceOf } from '../../../engine/checker/space';
import type { Model } from '../../../engine/contract/model';
import { repeat } from '../../../engine/kernel/run';
import type { World } from '../../../engine/kernel/world';
import { models } from '../check';
import { entries } from '../entries';
import { coordinatorOf, isParticipant, participantOf, stableOf } from '../model/processes';
import { decisionIn, hasRecord } from '../model/records';
import type { AtomicCommit } from '../model/state';

/** The variables of Lamport's `TwoPhase.tla`. Its set of messages follows from the decision and from who has prepared. */
function variablesOf({ processes }: World<AtomicCommit>): string {
  const coordinator = processes.map(coordinatorOf).find((each) => each !== null);
  const managers = processes.filter(isParticipant).map((process) => {
    const [{ log }, tx] = [stableOf(process), 1 as never];
    return [
      hasRecord(log, tx, 'prepared'),
      decisionIn(log, tx),
      coordinator?.votes[participantOf(process)?.self ?? 0] === 'YES',
    ];
  });
  return JSON.stringify([coordinator?.decision, managers]);
}

it.each([1, 2])(
  'with %i participants, the machines reach all states of TwoPhase in which the coordinator does not dawdle',
  (n) => {
    const [entry] = entries;
    const { essence, isSpent, ...whole } = models[0] as Model;
    // The votes that it has counted are a variable here, so the essence must keep them.
    const model: Model = {
      ...whole,
      essence: (state) => ({
        ...(state as object),
        context: { ...(state as never as { context: object }).context, attempts: 0 },
      }),
    };
    const plan = { fields: { participants: n }, bounds: { timers: 'anyTime' } } as const;
    const setup = entry && smallSetup(entry, model, plan, []);
    if (entry === undefined || !setup?.ok) throw new Error('the setup is valid');
    const question = questionFor(entry, model, setup.value, plan);
    const reached = new Set<string>();
    const isReached = (world: unknown): boolean => reached.add(variablesOf(world as World<AtomicCommit>)).size < 0;
    const space = spaceOf(
      { ...question, model, start: repeat(model.protocol, question.start), goal: { id: '', isReached } },
      { symmetry: false, partialOrder: false },
    );
    finished(search(space, { states: 1e7, bytes: 2 ** 31, walks: 0 }));
    expect(reached.size).toBe(4 ** n + 6 ** n - 1);
  },
);
