import { rewind } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { toArray } from '../../kernel/vector';
import { type Telling, tell } from '../../story/telling';
import type { StepRange } from '../step-range';
import { leaderSentences } from './leader-sentences';
import type { ReportedRun } from './reported-run';
import { type Episode, summaryOf } from './summary';

/** A broken invariant, the last fault with its repair, and what is true at the end of the range. */
export function defaultTitle(whole: ReportedRun, range: StepRange): readonly Sentence[] {
  const run = { ...whole, trace: rewind(whole.trace, range.to) };
  const telling = tell(run.trace, run.entry.story);
  const { broken, alarm } = violationIn(run, telling, range);
  if (alarm !== undefined) return [...broken, alarm];
  const summary = summaryOf(run, telling, range);
  const acts = mainActs(summary);
  return acts.length === 0 ? broken : [...broken, ...acts, ...ending(run, summary, range)];
}

/** The damage can end, so the sentence has its step. Only a violation within the range has an alarm. */
function violationIn(
  { trace, entry, words }: ReportedRun,
  { scenes }: Telling,
  { from }: StepRange,
): { readonly broken: readonly Sentence[]; readonly alarm?: Sentence | undefined } {
  const violations = toArray(trace.violations);
  const first = violations.find(({ step }) => step >= from) ?? violations[0];
  if (first === undefined) return { broken: [] };
  const name = words(`${entry.portrait.catalogue}.invariant.${first.invariant}.name`);
  const scene = toArray(scenes).find(
    ({ step, claim }) => step === first.step && step >= from && claim.tone === 'broken',
  );
  return {
    broken: [{ id: 'export.report.title.broken', values: { name, step: String(first.step + 1) } }],
    alarm: scene?.claim.says,
  };
}

/** Without a fault, the last act. The story's own words for a fault can describe a state that has ended since. */
function mainActs(summary: readonly Episode[]): readonly Sentence[] {
  const acts = summary.flatMap(({ act }) => act ?? []);
  const fault = acts.findLast(({ isFault }) => isFault);
  if (fault === undefined) return acts.slice(-1).map(({ says, event }) => (says.isGeneral ? says : event));
  const repair = acts.findLast(({ step, isRequest }) => step > fault.step && !isRequest);
  return repair ? [fault.event, repair.event] : [fault.event];
}

/** It asks the world first, because the last sentence of the story can be about an act or a straggler. */
function ending(run: ReportedRun, summary: readonly Episode[], range: StepRange): readonly Sentence[] {
  const {
    trace,
    entry: { story },
  } = run;
  const { act, lines = [] } = summary.at(-1) ?? {};
  const line = lines.at(-1) ?? (act?.isRequest && !act.says.isGeneral && act.kind !== 'act.request' ? act : undefined);
  const told = line ? [line.says] : [];
  const waiting = story.waiting?.(trace);
  const wait = line && waiting?.keeps.includes(line.kind) ? line.says : waiting?.claim.says;
  const outcome = story.outcome?.(trace);
  if (outcome) return wait ? [outcome, wait] : [outcome];
  if (act?.isRequest && !summary.some((each) => each.act?.isFault)) return told;
  const led = leaderSentences(run, range);
  if (led === null) return wait ? [wait] : told;
  if (led.write !== null) return [led.leads, led.write];
  // Only the story knows what has become of clients, and of a request without an entry.
  const hasClients = story.logs?.(trace.head.world).rows.length !== trace.setup.processes.length;
  const isNews = (hasClients || act?.isRequest) && line?.actor !== led.leader && line?.kind !== 'waiting';
  return isNews ? [led.leads, ...told] : [led.leads];
}
