import type { SheetView } from '../../engine/contract/sheet-names';
import type { StepIndex } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Trace } from '../../engine/kernel/trace';
import type { AnyTrace } from '../../engine/runs/any-trace';
import type { MadeRun, Note } from '../../engine/runs/made-run';
import { madeRunOf } from '../../engine/runs/made-run';
import type { Registry } from '../../engine/runs/registry';
import { commandLines } from '../../engine/runs/scenario-text';
import { instantOf, lastStep } from '../../engine/runs/timeline';
import type { PageStore } from './contract';

interface Shown<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  readonly step: StepIndex;
  readonly notes?: readonly Note[];
  readonly view?: SheetView | undefined;
}

/** Shows only this run, at this step. A comparison ends. */
export function showAlone<P extends ProtocolTypes>(
  page: PageStore,
  { entries }: Pick<Registry, 'entries'>,
  { trace, step, notes = [], view }: Shown<P>,
  title: string,
): void {
  const entry = entries.find(({ protocol }) => protocol.id === trace.protocol.id);
  if (entry === undefined) return;
  // The player knows no protocol.
  const run = trace as unknown as AnyTrace;
  const made = withView(madeRunOf(run, entry, title), view);
  const shown = { ...(notes.length === 0 ? made : annotated(made, run, notes)), step, playhead: instantOf(run, step) };
  const { where, moveOn } = page.getState();
  moveOn((first) => {
    first.getState().show(shown, {});
    return { origin: { scenario: first.getState().scenario, route: where.route, end: lastStep(run) } };
  });
}

function withView(made: MadeRun, view: SheetView | undefined): MadeRun {
  const { id, parts } = made.scenario;
  return view ? { ...made, scenario: { id, parts: { ...parts, fields: { ...parts.fields, view } } } } : made;
}

/** Notes belong to a script, so the acts of the run become its commands. */
function annotated(made: MadeRun, trace: AnyTrace, notes: readonly Note[]): MadeRun {
  const { id, parts } = made.scenario;
  const scenario = { id, parts: { ...parts, lines: commandLines(trace, made.entry) } };
  return { ...made, scenario, notes, scriptEnd: lastStep(trace) };
}
