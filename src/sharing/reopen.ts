import type { Sentence } from '../kernel/describe';
import type { ProtocolEntry } from '../kernel/entry';
import { instant, type StepIndex, stepIndex } from '../kernel/ids';
import { begin, stepAt } from '../kernel/run';
import { at } from '../kernel/vector';
import type { AnyTrace, Branch, MadeRun, Note, Registry, ScenarioSource, View } from '../player/contract';
import type { Pair } from '../player/pair';
import { notesIn, perform } from '../scenario/play';
import { readParts } from '../scenario/script';
import { engineVersion } from '../trace-formats/version';
import { growAll } from './grow';
import type { Origin, SavedBranch, SavedRun, SingleRun } from './saved-run';
import { readView } from './saved-view';
import { scenarioChecksum } from './scenario-checksum';

export interface Opened {
  readonly run: MadeRun;
  readonly view: View;
}

export interface OpenedRuns extends Opened, Pick<Pair, 'crux'> {
  readonly beside: Opened | null;
}

/** The run to show, or the reason why it does not open. */
export type Reopened = (OpenedRuns & { readonly ok: true }) | { readonly ok: false; readonly problem: Sentence };

/** Replays a saved run. Each branch must match its fingerprint, so a link never opens a different run. */
export function reopen(saved: SavedRun, registry: Registry): Reopened {
  const opened = reopenSingle(saved, registry);
  if (!opened.ok || saved.beside === undefined) return opened;
  const beside = reopenSingle(saved.beside, registry);
  return beside.ok ? { ...opened, beside, crux: saved.crux } : beside;
}

function reopenSingle(saved: SingleRun, registry: Registry): Reopened {
  const { entries } = registry;
  const entry = entries.find(({ protocol }) => protocol.id === saved.protocol);
  if (entry === undefined) return refused('version', {});
  const base = baseOf(saved.origin, entry, registry);
  if (!base.ok) return base;
  const traces = growAll(saved.branches, base.trace, entry);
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

function baseOf(origin: Origin, entry: ProtocolEntry, registry: Registry): Base | Refused {
  if (origin.type === 'own') return ownBase(origin, entry, registry);
  const base = shippedBase(origin.id, registry);
  if (!base.ok) return base;
  const isSame = scenarioChecksum(base.scenario.parts) === origin.checksum;
  return isSame ? base : refused('scenarioChanged', { scenario: origin.id });
}

export function shippedBase(id: string, { scenarios, entries }: Registry): Base | Refused {
  const scenario = scenarios.find((candidate) => candidate.id === id);
  if (scenario === undefined) return refused('unknownScenario', { found: id });
  const read = readParts({ file: id, parts: scenario.parts }, entries);
  if (!read.ok) return refused('scenarioChanged', { scenario: id });
  const { trace, scenes } = perform(read.script);
  return { ok: true, trace, scenario, notes: notesIn({ trace, scenes }), scriptEnd: stepIndex(trace.steps.length - 1) };
}

function ownBase(
  { id, parts, notes, scriptEnd }: Extract<Origin, { readonly type: 'own' }>,
  entry: ProtocolEntry,
  { entries }: Registry,
): Base | Refused {
  const read = readParts({ file: id, parts: { ...parts, lines: [] } }, entries);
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
