import { worldAt } from '../../kernel/run';
import type { AnyWorld } from '../../runs/any-trace';
import { ownName } from '../../story/own-name';
import { protocolNameIn } from '../../story/protocol-name';
import { rulesOffText } from '../../story/rules-off';
import { withoutRepeats } from '../../story/run-heading';
import type { StepRange } from '../step-range';
import { type Block, joined, paragraph } from './blocks';
import { membersIn } from './members-in';
import { isObserved, type ReportedRun } from './reported-run';
import { diskTable, stateTable } from './state-table';

/** The protocol and the start in words. A part of a run begins with the state before its first step. */
export function* opening(run: ReportedRun, title: string, { from, to }: StepRange): Generator<Block> {
  const { trace, entry, words } = run;
  const { setup, protocol, steps } = trace;
  const empty = JSON.stringify(protocol.emptyStable(setup.config));
  const isPrepared = setup.processes.some(({ stable }) => JSON.stringify(stable) !== empty);
  const world = worldAt(trace, from - 1);
  // Without a log, even a new disk can have content, such as a balance.
  const disks =
    from === 0 && (isPrepared || !entry.story.logs) ? diskTable(run, world, words('export.report.atStart')) : [];
  const start = words('export.report.start', {
    members: membersOf(run, world),
    isEmpty: from === 0 && !isPrepared && disks.length === 0 && !isObserved(run),
  });
  const part = words(`export.report.${to < from ? 'none' : 'range'}`, {
    from: from + 1,
    to: to + 1,
    steps: steps.length,
  });
  const isWhole = to >= from && to - from + 1 === steps.length;
  yield titleOf(run, title);
  yield paragraph(joined([start.charAt(0).toUpperCase() + start.slice(1), isWhole ? '' : part]));
  const rulesOff = rulesOffText({ portrait: entry.portrait, setup }, words);
  if (rulesOff !== '') yield { type: 'warning', text: rulesOff };
  yield* from === 0 ? disks : stateTable(run, world, words('export.report.before', { step: String(from + 1) }));
}

export function titleOf({ trace, entry, words }: ReportedRun, given: string): Extract<Block, { type: 'title' }> {
  const named = protocolNameIn(entry, trace, words);
  const { name, variant, title } = withoutRepeats({ ...named, title: given.trim() });
  // If the title begins with the protocol, the variant follows that, and not its last sentence.
  const [text, rest] = name.startsWith(named.name) ? [named.name, name.slice(named.name.length)] : [name, ''];
  const protocol = variant === '' ? name : words('export.report.aside', { text, aside: variant }) + rest;
  if (title === '') return { type: 'title', protocol: '', text: protocol, inOneLine: protocol };
  const inOneLine = words('export.handout.variant', { name: protocol, variant: title });
  return { type: 'title', protocol, text: title, inOneLine };
}

/** Such as "three acceptors (A1, A2, A3)". A kind without the text `members.KIND` has only its names. */
function membersOf({ entry, words }: ReportedRun, world: AnyWorld): readonly string[] {
  const members = membersIn(world, entry.story);
  const kinds = [...new Set(members.map(({ kind }) => kind))];
  return kinds.flatMap((kind) => {
    const names = members.filter((process) => process.kind === kind).map(({ name }) => name);
    const text = ownName(words, entry.portrait, `members.${kind}`, '', { count: names.length });
    if (text === '') return names;
    return kinds.length === 1 ? text : words('export.report.aside', { text, aside: names });
  });
}
