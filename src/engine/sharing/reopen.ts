import type { ProtocolEntry } from '../contract/entry';
import { instant, type StepIndex, stepIndex } from '../kernel/ids';
import { currentRevision, hasTodaysSteps } from '../kernel/revision';
import { begin, stepAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { at } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import type { Branch, MadeRun, Note } from '../runs/made-run';
import type { ScenarioSource } from '../runs/registry';
import type { PairCrux } from '../runs/two-runs';
import type { View } from '../runs/view';
import { finish, type MeasuredWork, scaled } from '../runs/work';
import type { Parts } from '../scenario/parts';
import { notesIn, perform } from '../scenario/play';
import { readParts } from '../scenario/script';
import { firstMendedStep } from '../trace-formats/mended-mistake';
import { engineVersion } from '../trace-formats/version';
import type { Known } from './archive';
import { growAll } from './grow';
import { quoted } from './quoted';
import { savedRunOf } from './save-run';
import type { Origin, SavedBranch, SavedRun, SingleRun } from './saved-run';
import { readView } from './saved-view';
import { textsOfScenario } from './scenario-texts';

export interface Opened {
  readonly run: MadeRun;
  readonly view: View;
}

export interface OpenedRuns extends Opened {
  readonly crux?: PairCrux | undefined;
  readonly beside: Opened | null;
}

/** The run to show, or the reason why it does not open. */
export type Reopened = (OpenedRuns & { readonly ok: true }) | { readonly ok: false; readonly problem: Sentence };

/** Replays a saved run. Each branch must match its fingerprint, so a link never opens a different run. */
export const reopen = (saved: SavedRun, known: Known): Reopened => finish(reopenInParts(saved, known));

export function* reopenInParts(saved: SavedRun, known: Known): MeasuredWork<Reopened> {
  const share = saved.beside === undefined ? 1 : 0.5;
  const opened = yield* scaled(reopenForToday(saved, known), 0, share);
  if (!opened.ok || saved.beside === undefined) return opened;
  const beside = yield* scaled(reopenForToday(saved.beside, known), share, 1);
  return beside.ok ? { ...opened, beside, crux: saved.crux } : beside;
}

function* reopenForToday(saved: SingleRun, known: Known): MeasuredWork<Reopened> {
  if (saved.revision === currentRevision) return yield* reopenSingle(saved, known);
  const entry = entryOf(saved, known);
  if (entry !== undefined && hasTodaysSteps(entry.protocol, saved.revision)) {
    const today = yield* reopenSingle({ ...saved, revision: currentRevision }, known);
    // The commands of a shipped scenario can still end at other steps. Its fingerprint then needs the old engine.
    return today.ok ? today : yield* reopenSingle(saved, known);
  }
  const opened = yield* scaled(reopenSingle(saved, known), 0, 0.5);
  return yield* scaled(modernized(opened, known), 0.5, 1);
}

const entryOf = ({ protocol }: SingleRun, { entries }: Known): ProtocolEntry | undefined =>
  entries.find((entry) => entry.protocol.id === protocol);

/** Moves an old run to today's engine if that changes none of its steps. New acts then meet no mistake that is mended. */
export function* modernized(opened: Reopened, known: Known): MeasuredWork<Reopened> {
  // The number of a message can differ although the steps do not.
  if (!opened.ok || opened.view.selection?.type === 'message') return opened;
  const { run, view } = opened;
  const isOld = run.branches.some(({ trace }) => trace.setup.earlierEngine !== undefined);
  if (!isOld || run.branches.some(({ trace }) => firstMendedStep(trace, run.entry) !== null)) return opened;
  const today = yield* reopenSingle({ ...savedRunOf({ ...run, ...view }, known), revision: currentRevision }, known);
  return today.ok ? today : opened;
}

function* reopenSingle(saved: SingleRun, known: Known): MeasuredWork<Reopened> {
  const entry = entryOf(saved, known);
  if (entry === undefined) return refused('version', {});
  const base = baseOf(saved, entry, known);
  if (!base.ok) return base;
  const traces = yield* growAll(saved.branches, base.trace, entry);
  if (traces === null) return refusedRun(saved);
  const branches = saved.branches.flatMap((branch) => placed(branch, traces.get(branch.id)));
  const current = branches.find(({ id }) => id === saved.branch);
  if (current === undefined) return refused('shape', { where: 'branch' });
  const place = placeIn(current.trace, saved);
  if (place === null) return refused('shape', { where: 'step' });
  const { scenario, notes, scriptEnd } = base;
  const run = { entry, scenario, notes, scriptEnd, branches, branch: current.id, ...place };
  const view = readView(saved.view, current.trace.setup);
  return { ok: true, run, view, beside: null };
}

const refused = (id: string, values: Sentence['values']): { readonly ok: false; readonly problem: Sentence } => ({
  ok: false,
  problem: { id: `sharing.problem.${id}`, values },
});

/**
 * If the versions differ, the engine is the likely reason. Otherwise somebody changed the data. The message offers to open the
 * scenario, if the page has it.
 */
function refusedRun({ engine, origin }: SingleRun): Reopened {
  const scenario = origin.type === 'shipped' ? { scenario: origin.id } : {};
  return engine === engineVersion
    ? refused('anotherRun', scenario)
    : refused('engine', { theirs: engine, ours: engineVersion, ...scenario });
}

/** The playhead at this time after a step. Null if the step does not exist, or if another step comes first. */
export function placeIn(
  trace: AnyTrace,
  { step, later }: Pick<SingleRun, 'step' | 'later'>,
): Pick<MadeRun, 'playhead' | 'step'> | null {
  const from = step === -1 ? 0 : at(trace.steps, step)?.at;
  if (from === undefined) return null;
  const playhead = instant(from + later);
  return stepAt(trace, playhead) === step ? { playhead, step: stepIndex(step) } : null;
}

interface Base {
  readonly ok: true;
  /** The run of a shipped scenario. For any other scenario, only its setup. */
  readonly trace: AnyTrace;
  readonly scenario: ScenarioSource;
  readonly notes: readonly Note[];
  readonly scriptEnd: StepIndex;
}
type Refused = ReturnType<typeof refused>;

function baseOf({ origin, revision }: SingleRun, entry: ProtocolEntry, known: Known): Base | Refused {
  if (origin.type === 'own') return ownBase(origin, revision, entry, known);
  const texts = textsOfScenario(origin.id, known);
  if (texts.length === 0) return refused('unknownScenario', { found: quoted(origin.id) });
  const same = texts.filter(({ checksum }) => checksum === origin.checksum);
  // A text can stand for an edition in one revision, and not in another.
  const text = same.find((each) => each.revision === revision) ?? same[0];
  return text ? shippedBase(text.source, revision, known) : refused('scenarioChanged', { scenario: origin.id });
}

export function shippedBase(scenario: ScenarioSource, revision: number, { entries }: Known): Base | Refused {
  const read = readParts({ file: scenario.id, parts: inRevision(scenario.parts, revision) }, entries);
  if (!read.ok) return refused('scenarioChanged', { scenario: scenario.id });
  const { trace, scenes } = perform(read.script);
  return { ok: true, trace, scenario, notes: notesIn({ trace, scenes }), scriptEnd: stepIndex(trace.steps.length - 1) };
}

export const inRevision = (parts: Parts, revision: number): Parts => ({
  ...parts,
  fields: { ...parts.fields, revision: String(revision) },
});

function ownBase(
  { id, parts, notes, scriptEnd }: Extract<Origin, { readonly type: 'own' }>,
  revision: number,
  entry: ProtocolEntry,
  { entries }: Known,
): Base | Refused {
  const read = readParts({ file: id, parts: { ...inRevision(parts, revision), lines: [] } }, entries);
  if (!read.ok) {
    const [first] = read.problems;
    return refused('shape', { where: first?.found ?? '' });
  }
  return {
    ok: true,
    trace: begin(entry.protocol, read.script.setup),
    scenario: { id, parts },
    notes: notes.map(({ at, step, text }) => ({ at: instant(at), step: stepIndex(step), text })),
    scriptEnd: stepIndex(scriptEnd),
  };
}

function placed({ id, name, parent, fork }: SavedBranch, trace: AnyTrace | undefined): readonly Branch[] {
  if (trace === undefined) return [];
  return [{ id, name, trace, parent: parent === null ? null : { branch: parent, step: stepIndex(fork - 1) } }];
}
