import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf, eventName, rewind } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import { commandFor } from './command-for';
import { execute } from './execute';
import { writeDuration } from './quantities';
import { readCommand } from './script';

/** What a scenario says right after a step. */
export interface StepNote {
  readonly step: number;
  readonly text: string;
  /** The same in other languages. */
  readonly translations?: Readonly<Record<string, string>>;
}

interface Manner {
  readonly milestones?: boolean;
  readonly notes?: readonly StepNote[];
  /** Expectations, without the word `expect`. */
  readonly expected?: readonly StepNote[];
}

/**
 * The acts of a run as commands. Where it can, the scenario waits for an event and not for a time: “run until P1 sends VOTE” says why
 * the crash comes just then. `endings` are conditions that might name the last step. Without `milestones`, it waits only for
 * messages, disks, timers and time.
 */
export function writeActs<P extends ProtocolTypes>(
  trace: Trace<P>,
  entry: ProtocolEntry<P>,
  endings: readonly string[],
  { milestones = true, notes = [], expected = [] }: Manner = {},
): readonly string[] {
  const stops = [
    ...[...slice(trace.interventions)].map(({ at: instant, act, step }) => ({
      ...{ instant, step, after: step - 1 },
      line: commandFor(act, rewind(trace, step - 1), entry),
    })),
    ...notes.map((note) => ({ instant: 0, step: note.step, after: note.step, line: noteLine(note) })),
    ...expected.map(({ step, text }) => ({ instant: 0, step, after: step, line: `expect ${text}` })),
  ].sort((a, b) => a.step - b.step);
  const lines: string[] = [];
  let done = -1;
  for (const { instant, step, after, line } of stops) {
    lines.push(...runLines({ trace, entry, instant, milestones }, done, after, done === -1 ? ['settled'] : []), line);
    done = step;
  }
  return [...lines, ...runLines({ trace, entry, instant: 0, milestones }, done, trace.steps.length - 1, endings)];
}

interface Stretch<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  readonly entry: ProtocolEntry<P>;
  /** The clock must then show this, if it is later than the last step. */
  readonly instant: number;
  readonly milestones: boolean;
}

/** Commands that run exactly the steps after `from` up to `to`. A time alone cannot always do that: several steps can be due at once. */
function runLines<P extends ProtocolTypes>(
  stretch: Stretch<P>,
  from: number,
  to: number,
  preferred: readonly string[],
): readonly string[] {
  const { trace, entry, instant } = stretch;
  const start = rewind(trace, from);
  const [step, clock] = [at(trace.steps, to), start.head.world.now];
  const wait = (since: number): readonly string[] => (instant > since ? [`run ${writeDuration(instant - since)}`] : []);
  if (step === undefined || to === from) return wait(clock);
  const fits = (line: string): boolean => {
    const read = readCommand(line, entry, start);
    const after = read.ok && read.command !== null ? execute(start, read.command, entry) : null;
    return after?.outcome.type === 'done' && after.trace.steps.length === to + 1;
  };
  if (instant > step.at && wait(clock).every(fits)) return wait(clock);
  const conditions = [...preferred, ...conditionsFor(stretch, step)].map((condition) => `run until ${condition}`);
  const byTime = `run ${writeDuration(step.at - clock)}`;
  const line = [...conditions, byTime].find(fits);
  if (line !== undefined || to === from + 1) return [line ?? byTime, ...wait(step.at)];
  return [...runLines({ ...stretch, instant: 0 }, from, to - 1, []), ...runLines(stretch, to - 1, to, preferred)];
}

/** Conditions that a step meets, the most telling first. An earlier step can meet them too. */
export function conditionsFor<P extends ProtocolTypes>(
  { trace, milestones }: Pick<Stretch<P>, 'trace' | 'milestones'>,
  step: Step<P>,
): readonly string[] {
  const { occurrence, effects } = step;
  const actor = actorOf(step);
  if (actor === null) return [];
  const name = nameIn(trace, actor);
  const sends = effects.flatMap((effect) => (effect.type === 'send' ? [`${name} sends ${effect.message.type}`] : []));
  const reached = effects.flatMap((effect) =>
    // “synced S1” would look like a mistake next to “S1 synced”, which waits for a disk.
    milestones && effect.type === 'reach' && effect.milestone !== 'synced' ? [`${effect.milestone} ${name}`] : [],
  );
  if (occurrence.type !== 'event') return occurrence.type === 'boot' ? [`${name} boots`] : [];
  const { event } = occurrence;
  const words = { message: `receives ${eventName(event)}`, timer: `timer ${eventName(event)}` };
  const own = event.kind === 'message' || event.kind === 'timer' ? words[event.kind] : eventName(event);
  // With other rules, the same write can be done long before these messages leave.
  const first = !milestones && event.kind === 'synced' ? [`${name} ${own}`] : [];
  // The page names the last message of a step.
  return [...first, ...sends.toReversed(), ...reached, `${name} ${own}`];
}

function noteLine({ text, translations = {} }: StepNote): string {
  const others = Object.entries(translations).map(([language, each]) => ` ${language} ${JSON.stringify(each)}`);
  return `note ${JSON.stringify(text)}${others.join('')}`;
}
