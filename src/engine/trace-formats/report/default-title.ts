import type { Receipt } from '../../contract/receipt';
import type { StepIndex } from '../../kernel/ids';
import { rewind } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { toArray } from '../../kernel/vector';
import { processOf } from '../../kernel/world';
import { byImportance, fateSentence, isAlarm, isNews, withNamesakes } from '../../story/fate-sentences';
import { isOpen } from '../../story/interrupted';
import { lastReceipts } from '../../story/receipts';
import { standingOf } from '../../story/standing';
import { type Telling, tell } from '../../story/telling';
import type { StepRange } from '../step-range';
import { endsAlikeWithout } from './fault-free';
import { faultList } from './fault-list';
import type { ReportedRun } from './reported-run';
import { type ActLine, type Episode, summaryOf } from './summary';

/** A broken invariant comes first. One fault has its outcome, several are only listed, and without one it is the last act. */
export function defaultTitle(whole: ReportedRun, range: StepRange): readonly Sentence[] {
  const run = { ...whole, trace: rewind(whole.trace, range.to) };
  const telling = tell(run.trace, run.entry.story);
  const { broken, alarm } = violationIn(run, telling, range);
  if (alarm !== undefined) return [...broken, alarm];
  const summary = summaryOf(run, telling, range);
  const faults = summary.flatMap(({ act }) => (act?.isFault ? act : []));
  const [fault, second] = faults;
  if (second !== undefined) return [...broken, faultList(run, faults)];
  return [...broken, ...(fault ? withOutcome(run, fault, summary) : withoutFault(run, summary))];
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

function withoutFault({ trace, entry: { story } }: ReportedRun, summary: readonly Episode[]): readonly Sentence[] {
  const { act, lines = [] } = summary.at(-1) ?? {};
  if (!act) return [];
  const isOwn = !act.says.isGeneral;
  const told = lines.at(-1)?.says ?? (isOwn && act.isRequest && act.kind !== 'act.request' ? act.says : null);
  const ending = story.outcome?.(trace) ?? (act.isRequest ? null : standingOf(trace, story)) ?? told;
  return [isOwn ? act.event : act.says, ...(ending ? [ending] : [])];
}

/** Each receipt can cost a replay of some steps. */
const mostReceipts = 200;

/** The fault, its repair, how the cluster stands, and the request that the fault has hit. A later request is another story. */
function withOutcome(run: ReportedRun, fault: ActLine, summary: readonly Episode[]): readonly Sentence[] {
  const { trace, entry, words } = run;
  const { story } = entry;
  const later = summary.filter(({ act }) => act !== null && act.step >= fault.step);
  const repair = later.findLast(({ act }) => act !== fault && !act?.isRequest)?.act;
  const hits = lastReceipts(trace, entry, mostReceipts).filter((each) => isHit(each, fault.step));
  // Without a log, the outcome of the request is the result, even if its client knows it.
  const [hit] = byImportance(hits.filter((each) => !isOpen(each) && (isNews(each) || !story.logs)));
  const line = later.at(-1)?.lines.at(-1);
  // Only the story knows what has become of a client, why somebody is blocked, and how far an election has got.
  const isClient = 'process' in fault.done && processOf(trace.head.world, fault.done.process)?.kind === 'client';
  const isOwn = line !== undefined && (isClient || story.waiting?.(trace)?.keeps.includes(line.kind));
  const standing = isOwn ? line.says : hit && !story.logs ? null : (standingOf(trace, story) ?? line?.says);
  // A title must not blame the fault for what would have happened anyway.
  const outcome = standing && !endsAlikeWithout(run, fault.firstStep, standing) ? standing : null;
  const [named] = hit ? withNamesakes([hit], { past: trace, entry }, words) : [];
  return [fault.event, repair?.event, outcome, named && fateSentence(named, words)].flatMap((each) => each ?? []);
}

/** A write that was in progress at the fault, or that it has harmed later. */
function isHit(receipt: Receipt, fault: StepIndex): boolean {
  const { askedAt, heardAt, fate } = receipt;
  if (askedAt > fault || fate === null) return false;
  return (heardAt ?? fault) >= fault || isAlarm(receipt);
}
