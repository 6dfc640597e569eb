import type { LanguageTag } from '../../i18n/languages';
import { rewind } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { tell } from '../../story/telling';
import type { StepRange } from '../step-range';
import { endsAlikeWithout } from './fault-free';
import { faultList, type UserFault, userFaults } from './fault-list';
import { printedConclusion } from './printed-conclusion';
import type { ReportedRun } from './reported-run';
import { type ActLine, summaryOf } from './summary';

/** What was done in the range, and then the headline of the conclusion at its end. */
export function defaultTitle(whole: ReportedRun, range: StepRange, language: LanguageTag): readonly Sentence[] {
  const run = { ...whole, trace: rewind(whole.trace, range.to) };
  const acts = summaryOf(run, tell(run.trace, run.entry.story), range).flatMap(({ act }) => act ?? []);
  const faults = userFaults(run, acts);
  const conclusion = printedConclusion(run, language);
  const [first] = faults;
  // A title must not blame a fault for what would have happened anyway.
  const isResult = conclusion !== null && !(first && endsAlikeWithout(run, first.firstStep, conclusion.says, language));
  if (isResult) return [...doneIn(run, faults, acts.at(-1)), conclusion.says];
  const lastChange = acts.findLast(({ isRequest }) => !first || !isRequest);
  return doneIn(run, faults, lastChange);
}

/** The faults, and the last act if it is a repair or a request after them. Without that, the headline would seem to be their result. */
function doneIn(run: ReportedRun, faults: readonly UserFault[], last: ActLine | undefined): readonly Sentence[] {
  const [first, ...others] = faults;
  const named = first === undefined ? [] : [others.length === 0 ? first.event : faultList(run, [first, ...others])];
  const newest = faults.at(-1);
  if (last === undefined || (newest && (last.isFault || last.step <= newest.line.step))) return named;
  return [...named, last.says.isGeneral ? last.says : last.event];
}
