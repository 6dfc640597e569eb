import type { Finding } from '../checker/check';
import { trialFor } from '../checker/question';
import type { Translate } from '../i18n/translator';
import { isShipped } from '../kernel/code';
import { nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import type { StepNote } from '../scenario/write-acts';
import { type Fault, faultPhrase } from './check-words';
import type { FoundRun } from './found-run';
import { missedIn } from './missing-rule';
import type { Planned } from './plan';
import { reachedIn } from './reach-plan';
import { type Replay, replayOf } from './replay';
import { foundName, plain, ruleOffText } from './words';
import { type Row, writtenRun } from './written-run';

type Found = Extract<Finding, { readonly type: 'found' }>;

/** Null if the search has found no run that the page can play. */
export const replayIn = ({ entry }: Planned, finding: Finding | null): Replay | null =>
  finding?.type === 'found' && finding.run !== null ? replayOf(entry, finding.run) : null;

/** The run of a finding, written out. Empty if there is none. */
export function linesOf(plan: Planned, replay: Replay | null, t: Translate): readonly Row[] {
  if (replay === null) return [];
  const { question } = plan;
  const answer = question?.goal ? reachedIn(plan.model, question, replay.trace) : null;

  const [past] = pastNotes(plan, replay.run, t);
  const rows = writtenRun(replay, answer, {
    missed: missedIn(plan, replay.trace),
    moreNews: [...confirmationIn(plan, replay.trace), ...endOfOpening(plan)],
    settled: plan.isSettled ? (question?.start.steps ?? 0) : 0,
    t,
  });
  return rows.map((row, i) => (i === 0 && past ? { ...row, says: plain(past.text), actors: [] } : row));
}

/** Where the entries come from with which the servers start, if the rule has a text for that. */
export function pastNotes(
  { entry, model, prepared, isSettled }: Planned,
  run: FoundRun['run'],
  t: Translate,
): readonly StepNote[] {
  // A question can have other disks than the rule.
  const fits = !isSettled && prepared.disks === trialFor(model, run.setup.rulesOff, null)?.fields?.disks;
  const text = fits ? ruleOffText({ entry, run }, 'disks', t) : '';
  return text === '' ? [] : [{ step: run.setup.processes.length - 1, text }];
}

/** If the story itself tells the step that lacks the rule, that line must stand out. `why` replaces a reason about something else. */
export const withCruxMarked = (rows: readonly Row[], crux?: number, why = ''): readonly Row[] =>
  rows.some(({ kind }) => kind === 'missing')
    ? rows
    : rows.map((row) =>
        row.step === crux && row.kind === 'news'
          ? { ...row, kind: 'missing', ...(why !== '' && { because: plain(why) }) }
          : row,
      );

const endOfOpening = ({ hasOpening, start }: Planned) =>
  hasOpening && start ? [{ step: start.steps - 1, process: null, says: { id: 'check.takesOver', values: {} } }] : [];

/** A stale read or a lost write is only a harm because a client had its answer. */
function confirmationIn({ model }: Planned, trace: AnyTrace) {
  const [write] = model.goals.flatMap((goal) => goal.confirmedIn?.(trace.head.world) ?? []);
  if (!write?.outcome) return [];
  return [
    {
      step: write.outcome.step,
      process: write.target,
      says: { id: 'check.confirms', values: { name: nameIn(trace, write.target) } },
    },
  ];
}

/** The story tells a commit, but not that a client now relies on it. */
export function confirmationNotes(plan: Planned, { trace, scenes }: Replay, t: Translate): readonly StepNote[] {
  return confirmationIn(plan, trace).flatMap(({ step, says }) => {
    const claim = scenes.find((scene) => scene.step === step)?.claim;
    return claim && claim.tone !== 'broken' ? [{ step, text: `${t(claim.says)} ${t(says)}` }] : [];
  });
}

/** What goes wrong, as the page says it when it plays the run. The name of an invariant would read like good news. */
export function harmText(plan: Planned, what: string, rows: readonly Row[], t: Translate, run?: AnyTrace): string {
  // Next to rows about lost data, it must be clear that this one is only about waiting.
  if (plan.isRule && what === 'blocked') return t('check.table.blocked');
  if (plan.question?.goal) return foundName(plan, what, t, run);
  const alarm = rows.find(({ kind }) => kind === 'alarm');
  return alarm ? t(alarm.says) : t('check.table.broken', { name: foundName(plan, what, t) });
}

/** Why a variant breaks a property although all its rules are on. Empty if that is not what has happened. */
export function flawText({ entry, setup }: Planned, rows: readonly Row[], t: Translate): string {
  const flaw = setup !== null && isShipped(setup) && entry.portrait.variant(setup)?.flaw;
  return flaw && rows.some(({ kind }) => kind === 'alarm') ? t(flaw) : '';
}

/** The acts that are faults. */
const faultOfAct: Readonly<Record<string, Fault>> = {
  ...{ crash: 'crashes', die: 'crashes', wipe: 'crashes', forget: 'crashes', start: 'restarts' },
  ...{ drop: 'losses', duplicate: 'copies', partition: 'cuts' },
};

const timingActs: readonly string[] = ['delay', 'deliverNow', 'timer', 'slowDisk'];

/** “3 servers”. Next to learners, the number counts only the voters. */
export const sizePhrase = ({ prepared }: Pick<Planned, 'prepared'>, kind: string, count: number) => ({
  id: `check.size.${kind === 'servers' && prepared.learners ? 'voters' : kind}`,
  values: { count },
});

/** “3 servers, 1 crash” */
export function needsText({ model, sizes, prepared }: Planned, { run }: Found, t: Translate): string {
  const faults = run?.acts.flatMap(({ act }) => faultOfAct[act.type] ?? []) ?? [];
  const isTimed = run?.acts.some(({ act }) => timingActs.includes(act.type));
  return t('check.table.after', {
    sizes: Object.entries(sizes).map(([kind, count]) => t(sizePhrase({ prepared }, kind, count))),
    faults: [...new Set(faults)].map((fault) =>
      t(faultPhrase(model, fault, faults.filter((each) => each === fault).length)),
    ),
    kind: run === null ? 'unknown' : faults.length > 0 ? 'some' : isTimed ? 'timing' : 'none',
  });
}

/** What the trial of a rule takes for granted. Null if it is an ordinary cluster. */
export function givenText(plan: Planned, t: Translate): string | null {
  const givens = [...preparedIn(plan, t), ...(plan.hasOpening ? [t('check.table.opening')] : [])];
  return givens.length === 0 ? null : t('check.table.given', { givens });
}

export const preparedIn = ({ entry, prepared: { disks, ...fields } }: Planned, t: Translate): readonly string[] => [
  ...(disks === undefined ? [] : [t('check.table.disks')]),
  ...settingsIn(fields).map(([key, value]) => t(`${entry.portrait.catalogue}.given.${key}`, { value })),
];

/** The values in a front matter by their paths, without `config`. */
const settingsIn = (fields: object, within = ''): readonly (readonly [string, string | number])[] =>
  Object.entries(fields).flatMap(([key, value]) =>
    typeof value === 'object' ? settingsIn(value, key === 'config' ? '' : `${key}.`) : [[within + key, value] as const],
  );
