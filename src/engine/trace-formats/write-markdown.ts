import type { Sentence } from '../kernel/describe';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import { actorOf } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import { rulesOffText } from '../story/rules-off';
import type { Describer } from './entry';
import { clipped, isIn, type StepRange, wholeRun } from './step-range';
import { actText, milestoneSentence } from './step-text';

export interface ReportOptions {
  readonly title: string;
  readonly words: (id: string, values?: Facts) => string;
  readonly range?: StepRange | undefined;
}

/** Writes a report to read and print: setup, acts, milestones, steps and invariants. Steps count from 1, as on the page. */
export function* writeMarkdown<P extends ProtocolTypes>(
  trace: Trace<P>,
  describer: Describer<P>,
  { title, words, range = wholeRun }: ReportOptions,
): Generator<string> {
  const { from, to } = clipped(trace, range);
  const teller: Teller<P> = { trace, describer, words, range: { from, to } };
  const heading = (id: string): string => `\n## ${escaped(words(`export.report.${id}`))}\n\n`;
  const about =
    to < from
      ? words('export.report.none')
      : words('export.report.range', { from: from + 1, to: to + 1, steps: trace.steps.length });
  yield `# ${escaped(title)}\n\n${escaped(about)}\n`;
  const rulesOff = rulesOffText({ portrait: describer.portrait, setup: trace.setup }, words);
  if (rulesOff !== '') yield `\n${escaped(rulesOff)}\n`;
  yield `${heading('setup')}${fenced(JSON.stringify(describer.dialect.writeSetup(trace.setup), null, 2))}`;
  yield `${heading('acts')}${listed(teller, acts(teller))}`;
  yield `${heading('milestones')}${listed(teller, milestones(teller))}`;
  yield `${heading('steps')}${row(['step', 'time', 'who', 'what'].map((id) => words(`export.report.${id}`)))}${row(['---:', '---:', '---', '---'], String)}`;
  for (const step of slice(trace.steps, from, to + 1)) {
    const actor = actorOf(step);
    const said = describer.portrait.narrate(trace, step, 'cause-first').map((sentence) => say(words, sentence));
    yield row([
      String(step.index + 1),
      time(step.at),
      actor === null ? '' : nameIn(trace, actor),
      [...new Set(said)].join(' '),
    ]);
  }
  yield `${heading('invariants')}${listed(teller, invariants(teller))}`;
}

interface Teller<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  readonly describer: Describer<P>;
  readonly words: ReportOptions['words'];
  readonly range: StepRange;
}

const say = (words: ReportOptions['words'], { id, values }: Sentence): string => words(id, values);

/** Virtual time in milliseconds with three decimals. */
const time = (microseconds: number): string => (microseconds / 1000).toFixed(3);

const acts = <P extends ProtocolTypes>({ trace, describer, words, range }: Teller<P>): readonly string[] =>
  Array.from(slice(trace.interventions))
    .filter(({ step }) => isIn(range, step))
    .map(({ at, step, act }) =>
      words('export.report.act', { time: time(at), step: step + 1, act: actText(trace, act, describer) }),
    );

const milestones = <P extends ProtocolTypes>({ trace, describer, words, range }: Teller<P>): readonly string[] =>
  Array.from(slice(trace.milestones))
    .filter(({ step }) => isIn(range, step))
    .map(({ at, step, process, ...reached }) =>
      words('export.report.milestone', {
        time: time(at),
        step: step + 1,
        who: nameIn(trace, process),
        milestone: say(words, milestoneSentence(trace, process, reached, describer)),
      }),
    );

/** Each invariant, and the first step that broke it. */
function invariants<P extends ProtocolTypes>({ trace, describer, words, range }: Teller<P>): readonly string[] {
  const broken = Array.from(slice(trace.violations)).filter(({ step }) => isIn(range, step));
  return trace.protocol.auditor.invariants.map(({ id }) => {
    const name = words(`${describer.portrait.catalogue}.invariant.${id}.name`);
    const first = broken.find(({ invariant }) => invariant === id);
    return first === undefined
      ? words('export.report.holds', { name })
      : words('export.report.broken', { name, step: first.step + 1 });
  });
}

const listed = <P extends ProtocolTypes>({ words }: Teller<P>, lines: readonly string[]): string =>
  lines.length === 0
    ? `${escaped(words('export.report.none'))}\n`
    : lines.map((line) => `- ${escaped(line)}\n`).join('');

const row = (cells: readonly string[], text: (cell: string) => string = escaped): string =>
  `| ${cells.map(text).join(' | ')} |\n`;

/** No line of JSON starts with a backtick. So text from the user cannot close the fence. */
const fenced = (json: string): string => `\`\`\`json\n${json}\n\`\`\`\n`;

/** Escapes text from the user, so that it cannot become a heading, a link, a table cell or a tag. */
const escaped = (text: string): string => text.replace(/\s+/g, ' ').replace(/[\\`*_[\]<>|#&~!]/g, '\\$&');
