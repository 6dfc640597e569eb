import type { ProcessId } from '../kernel/ids';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import { actorOf, milestoneOf } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';
import { rulesOffText } from '../story/rules-off';
import type { Describer } from './entry';
import { clipped, type StepRange, wholeRun } from './step-range';
import { actText, messageText, milestoneSentence } from './step-text';

/** A longer diagram is unreadable. */
export const mostMessages = 400;
/** Mermaid rejects a text with more than 50,000 characters (`maxTextSize`). */
export const mostCharacters = 48_000;
/** Longer labels are cut off. A request can contain a megabyte. */
const longestLabel = 60;

/** Returns the text with an id, such as `zookeeper.milestone.committed`. */
export type Words = (id: string, values?: Facts) => string;

/** Writes a Mermaid sequence diagram. Lost messages have a cross, and acts and milestones are notes. */
export function writeMermaid<P extends ProtocolTypes>(
  trace: Trace<P>,
  describer: Describer<P>,
  { range = wholeRun, words }: { readonly range?: StepRange | undefined; readonly words: Words },
): string {
  const { from, to } = clipped(trace, range);
  const rulesOff = rulesOffText({ portrait: describer.portrait, setup: trace.setup }, words);
  const heads = [
    ...participants(trace),
    ...(rulesOff === '' ? [] : [`Note over ${over(trace, null)}: ${escaped(rulesOff)}`]),
  ];
  const lines: string[] = [];
  let [drawn, all, room] = [0, 0, mostCharacters - lengthOf(heads)];
  for (const step of slice(trace.steps, from, to + 1)) {
    const arrow = arrowOf(trace, step, describer);
    if (arrow !== null) all++;
    // The diagram is full. Count the remaining messages anyway.
    if (room < 0) continue;
    const added = [...(arrow === null ? [] : [arrow]), ...notes(trace, step, describer, words)];
    room = arrow !== null && drawn === mostMessages ? -1 : room - lengthOf(added);
    if (room < 0) continue;
    if (arrow !== null) drawn++;
    lines.push(...added);
  }
  const said = drawn < all ? `the first ${drawn} of ${all} messages` : `all ${all} messages`;
  const comment = `%% Steps ${from + 1} to ${to + 1}: ${said} (at most ${mostMessages}, in ${mostCharacters} characters)`;
  return `${['sequenceDiagram', comment, ...heads, ...lines].join(separator)}\n`;
}

const separator = '\n    ';
const lengthOf = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + separator.length + line.length, 0);

/** Uses numbers, because a name could be a keyword of Mermaid, such as `end`. */
const participant = (id: ProcessId): string => `p${id}`;

const participants = <P extends ProtocolTypes>({ setup }: Trace<P>): readonly string[] =>
  setup.processes.map(({ id, name }) => `participant ${participant(id)} as ${escaped(name)}`);

/** The arrow for a message that arrives in this step, or null. */
function arrowOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  { occurrence }: Step<P>,
  describer: Describer<P>,
): string | null {
  const { portrait } = describer;
  const isQuiet = (message: P['message']): boolean =>
    portrait.quiet.includes(portrait.message(message, trace.setup).family);
  if (occurrence.type === 'lost') {
    const { from, process, content } = occurrence;
    return isQuiet(content) ? null : arrow(from, '--x', process, messageText(trace, content, describer));
  }
  if (occurrence.type !== 'event' || occurrence.event.kind !== 'message') return null;
  const { from, message } = occurrence.event;
  return isQuiet(message) ? null : arrow(from, '->>', occurrence.process, messageText(trace, message, describer));
}

const arrow = (from: ProcessId, sign: string, to: ProcessId, text: string): string =>
  `${participant(from)}${sign}${participant(to)}: ${label(text)}`;

function notes<P extends ProtocolTypes>(
  trace: Trace<P>,
  step: Step<P>,
  describer: Describer<P>,
  words: Words,
): readonly string[] {
  const actor = actorOf(step);
  const act =
    step.occurrence.type === 'act'
      ? [`Note over ${over(trace, actor)}: ${label(actText(trace, step.occurrence.act, describer))}`]
      : [];
  const reached = step.effects
    .flatMap((effect) => milestoneOf(effect) ?? [])
    .map((each) => milestoneSentence(trace, actor, each, describer))
    .map(({ id, values }) => `Note over ${over(trace, actor)}: ${label(words(id, values))}`);
  return [...act, ...reached];
}

/** Places a note over its process, or across all of them. */
function over<P extends ProtocolTypes>({ setup }: Trace<P>, actor: ProcessId | null): string {
  if (actor !== null) return participant(actor);
  const ids = setup.processes.map(({ id }) => participant(id));
  const [first = '', last = first] = [ids[0], ids[ids.length - 1]];
  return first === last ? first : `${first},${last}`;
}

const label = (text: string): string =>
  escaped(text.length > longestLabel ? `${text.slice(0, longestLabel - 1).replace(/[\ud800-\udbff]$/, '')}…` : text);

/** Escapes special characters as the Mermaid documentation recommends. */
const escaped = (text: string): string =>
  text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[#;:%<>&"$`{}\\*_~]/g, (sign) => `#${sign.charCodeAt(0)};`);
