import { after } from '../checker/after';
import type { Translate } from '../i18n/translator';
import { instant } from '../kernel/ids';
import { advanceTo, rewind, runTo } from '../kernel/run';
import { isRunning, nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { foresee } from '../runs/foresee';
import type { FoundRun, Titled } from './found-run';
import type { Subject } from './plan';
import { toldTrace } from './replay';

/** By this many steps, the crash can come later. */
const mostSteps = 20;

const survivorsIn = ({ head }: AnyTrace): string =>
  JSON.stringify(head.world.processes.filter(isRunning).map(({ state }) => state));

/**
 * Why blocked processes may not guess: their run, and one with a later crash that leaves each of them in the same state. Once the
 * dead process is back, the two have different outcomes. Null if no moment of the crash gives such a run.
 */
export function lookAlikes(
  { entry, model }: Subject,
  { run, trace: blocked }: FoundRun,
  t: Translate,
): readonly [Titled, Titled] | null {
  const crash = run.acts.at(-1);
  // If several have died, no single disk has the outcome.
  if (crash?.act.type !== 'crash' || run.acts.some((each) => each !== crash && each.act.type === 'crash')) return null;
  const { process } = crash.act;

  const end = instant(blocked.head.world.now + 1000);
  const told = (trace: AnyTrace) => {
    const whole = foresee(after(trace, { type: 'start', process }, instant(end + 1000)), entry);
    const outcome = model.stake?.(whole)?.knownIn(whole.head.world)[0]?.outcome ?? '';
    const values = { outcome, name: nameIn(trace, process) };
    const notes = [{ step: trace.steps.length - 1, text: t('check.alike.same', values) }];
    const found = { ...toldTrace(entry, whole), goal: {}, notes, answer: t('check.alike.one', values) };
    return { outcome, end: whole.head.world.now, found, title: t('check.alike.title', values) };
  };
  const ours = advanceTo(blocked, end);
  const first = told(ours);
  for (let more = 1; more <= mostSteps; more++) {
    const theirs = advanceTo(after(runTo(rewind(blocked, crash.step - 1), crash.step + more), crash.act), end);
    const second = survivorsIn(theirs) === survivorsIn(ours) ? told(theirs) : first;
    if (!first.outcome || !second.outcome || second.outcome === first.outcome) continue;
    // The conclusion needs both outcomes.
    (first.end > second.end ? first : second).found.answer = t('check.alike.end');
    return [first, second];
  }
  return null;
}
