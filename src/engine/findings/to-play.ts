import type { Translate } from '../i18n/translator';
import { isShipped } from '../kernel/code';
import { foresee } from '../runs/foresee';
import { askSentence, ownOrUsual } from './check-words';
import type { FoundRun, Titled } from './found-run';
import { cruxOf } from './missing-rule';
import type { Planned } from './plan';
import { goalOf } from './reach-plan';
import { type Replay, replayOf, toldTrace } from './replay';
import { confirmationNotes, pastNotes } from './row-words';
import { foundName, rulesTitle } from './words';

/** Whether a rule that is off is to blame. A run that reaches a goal and breaks no property may need no missing rule. */
export const blamesRule = ({ isRule }: Planned, { run, trace }: Replay): boolean =>
  run.setup.rulesOff.length > 0 && (isRule || trace.violations.length > 0);

/** Correct protocols reach these goals, so the checker has a text that says why. */
const explainedGoals = ['two-lead', 'blocked'];

/** The run of a finding, and its title. */
export function toPlay(plan: Planned, what: string, replay: Replay, t: Translate): Titled {
  const goal = plan.question && goalOf(plan.model, plan.question);
  const found = { ...replay, goal };
  const { run } = replay;
  const name = foundName(plan, what, t, replay.trace);
  if (blamesRule(plan, replay))
    return {
      found: {
        ...found,
        crux: cruxOf(plan, replay, t),
        // An opening is too long to play from its beginning.
        past: plan.hasOpening ? [] : pastNotes(plan, run, t),
        notes: confirmationNotes(plan, replay, t),
      },
      title: rulesTitle(found, 'without', t),
    };
  if (goal === null) return { found, title: t('check.run.broken', { name }) };
  const why = isShipped(run.setup) && explainedGoals.includes(what) ? t(ownOrUsual(plan.entry, `why.${what}`)) : '';
  const answered = untilTold(found, goal.id) ?? { ...found, answer: `${name} ${why}`.trim() };
  return { found: answered, title: t(askSentence(goal.id)) };
}

/** Participants are blocked before they notice it. If the story announces that, an earlier note would end the run twice. */
function untilTold(found: FoundRun, goal: string): FoundRun | null {
  const { entry, run, trace } = found;
  const scene = toldTrace(entry, foresee(trace, entry)).scenes.find(
    ({ step, claim }) => step >= run.steps - 1 && claim.goal === goal,
  );
  return scene ? { ...found, ...replayOf(entry, { ...run, steps: scene.step + 1 }), answer: '' } : null;
}
