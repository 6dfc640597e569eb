import { worldAt } from '../../kernel/run';
import { ownName } from '../../story/own-name';
import { protocolNameIn } from '../../story/protocol-name';
import { rulesOffText } from '../../story/rules-off';
import { withoutRepeats } from '../../story/run-heading';
import type { StepRange } from '../step-range';
import { escaped, paragraph } from './markdown';
import type { ReportedRun } from './reported-run';
import { diskTable, stateTable } from './state-table';

/** The protocol and the start in words. A part of a run begins with the state before its first step. */
export function* opening(run: ReportedRun, title: string, { from, to }: StepRange): Generator<string> {
  const { trace, entry, words } = run;
  const { setup, protocol, steps } = trace;
  const empty = JSON.stringify(protocol.emptyStable(setup.config));
  const isPrepared = setup.processes.some(({ stable }) => JSON.stringify(stable) !== empty);
  const world = worldAt(trace, from - 1);
  // Without a log, even a new disk can have content, such as a balance.
  const disks =
    from === 0 && (isPrepared || !entry.story.logs) ? diskTable(run, world, words('export.report.atStart')) : '';
  const start = words('export.report.start', {
    members: membersOf(run),
    isEmpty: from === 0 && !isPrepared && disks === '',
  });
  yield `# ${escaped(titleOf(run, title))}\n`;
  yield paragraph(start.charAt(0).toUpperCase() + start.slice(1));
  yield paragraph(rulesOffText({ portrait: entry.portrait, setup }, words));
  if (to < from) yield paragraph(words('export.report.none'));
  else if (to - from + 1 < steps.length)
    yield paragraph(words('export.report.range', { from: from + 1, to: to + 1, steps: steps.length }));
  yield from === 0 ? disks : stateTable(run, world, words('export.report.after', { step: String(from) }));
}

function titleOf({ trace, entry, words }: ReportedRun, given: string): string {
  const { name, variant, title } = withoutRepeats({ ...protocolNameIn(entry, trace, words), title: given });
  const protocol = variant === '' ? name : words('export.report.aside', { text: name, aside: variant });
  return title === '' ? protocol : words('export.handout.variant', { name: protocol, variant: title });
}

/** Such as "three acceptors (A1, A2, A3)". A kind without the text `members.KIND` has only its names. */
function membersOf({ trace: { setup }, entry, words }: ReportedRun): readonly string[] {
  const kinds = [...new Set(setup.processes.map(({ kind }) => kind))];
  return kinds.flatMap((kind) => {
    const names = setup.processes.filter((process) => process.kind === kind).map(({ name }) => name);
    const text = ownName(words, entry.portrait, `members.${kind}`, '', { count: names.length });
    if (text === '') return names;
    return kinds.length === 1 ? text : words('export.report.aside', { text, aside: names });
  });
}
