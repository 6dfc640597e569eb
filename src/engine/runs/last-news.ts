import type { StepIndex } from '../kernel/ids';
import { oncePer } from '../kernel/once-per';
import { slice } from '../kernel/vector';
import type { AnyTrace } from './any-trace';
import { beforeFirst } from './timeline';

const newsIn = oncePer(({ interventions, milestones, head }: AnyTrace): readonly StepIndex[] => {
  const outcomes = [...slice(head.world.requests)].flatMap(({ outcome }) => outcome ?? []);
  return [...slice(interventions), ...slice(milestones), ...outcomes].map(({ step }) => step).sort((a, b) => a - b);
});

/** The last step up to this one with an act, a milestone or an answer. A console prints nothing in other steps. */
export const lastNews = (trace: AnyTrace, step: StepIndex): StepIndex =>
  newsIn(trace).findLast((each) => each <= step) ?? beforeFirst;
