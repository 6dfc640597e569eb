import { assert } from '../../kernel/assert';
import type { Sentence } from '../../kernel/describe';
import type { ProtocolEntry } from '../../kernel/entry';
import type { Goal } from '../../kernel/model';
import type { Facts, ProtocolTypes } from '../../kernel/protocol';
import { actorOf, repeat } from '../../kernel/run';
import type { Recipe } from '../../kernel/trace';
import { at, slice, toArray } from '../../kernel/vector';
import { nameIn } from '../../kernel/world';
import type { AnyTrace, ScenarioSource } from '../../player/contract';
import { foresee } from '../../player/foresee';
import { foundText } from '../../player/found-text';
import { asRead } from '../../player/front-matter-text';
import { messageAct } from '../../player/message-act';
import { openScenario } from '../../player/opening';
import { commandLines } from '../../player/scenario-text';
import { cutPlain } from '../../scenario/plain-fields';
import { writeActs } from '../../scenario/write-acts';
import { tell } from '../../story/telling';

/** A run that the checker has found. */
export interface FoundRun {
  readonly entry: ProtocolEntry;
  readonly run: Recipe<ProtocolTypes>;
  readonly goal: Pick<Goal<ProtocolTypes>, 'expectations'> | null;
  /** What the user asked for, if no property is broken. No alarm of the story would point at it. */
  readonly answer?: string;
}

export function scenarioOf({ entry, run, goal, answer }: FoundRun, title: string, summary = ''): ScenarioSource {
  const last = run.acts.at(-1);
  // The story says more about the answer to a request than a note could.
  const isTold = last?.act.type === 'request' && last.step === run.steps - 1;
  const note = answer === undefined || isTold ? '' : `note ${JSON.stringify(answer)}\n`;
  const cut = cutPlain({ file: 'found', text: foundText(entry, run, title, goal) + note });
  assert(cut.ok, 'the page can read the scenario of a finding');
  return { id: 'found', parts: { ...cut.parts, fields: { ...cut.parts.fields, ...(summary && { summary }) } } };
}

/**
 * The same acts with all rules on. They wait for the same messages if those still come. Otherwise they come at the same instants,
 * without those that are no longer possible, such as the loss of a message that is never sent.
 */
export function withRulesOn(
  found: FoundRun,
  { parts }: ScenarioSource,
  { title, summary }: { readonly title: string; readonly summary?: string },
): ScenarioSource {
  const { entry, run } = found;
  // A rule can forbid a setting, such as quorums that do not meet. Then the default replaces it.
  const read = entry.dialect.readSetup(asRead(entry.dialect.writeSetup({ ...run.setup, rulesOff: [] })));
  const dropped = ['rules', 'summary', ...(read.ok ? [] : read.problems.map(({ path }) => path[0]))];
  const fields = Object.fromEntries(Object.entries(parts.fields).filter(([key]) => !dropped.includes(key)));
  const sourceOf = (lines: readonly string[], more = {}): ScenarioSource => ({
    id: 'found-with-rules',
    parts: { fields: { ...fields, title, ...more }, firstLine: 1, lines },
  });
  const open = (lines: readonly string[]) => openScenario(sourceOf(lines), { entries: [entry] });
  const trace = repeat(entry.protocol, run);
  // A rule can make a commit later. An act that waited for it would come later too, and the timing would seem to be the cure.
  const written = writeActs(trace, entry, [], { milestones: false });
  let lines: readonly string[] = written.slice(0, written.findLastIndex((line) => !line.startsWith('run ')) + 1);
  let opened = open(lines);
  if (opened.problem?.place) {
    lines = commandLines(trace, entry);
    opened = open(lines);
  }
  while (opened.problem?.place && opened.problem.place.line <= lines.length) {
    lines = lines.toSpliced(opened.problem.place.line - 1, 1);
    opened = open(lines);
  }
  // The summary says that no property is broken.
  const isSafe = opened.ok && foresee(opened.trace, entry).violations.length === 0;
  return sourceOf(lines, isSafe && summary ? { summary } : {});
}

/** The acts of a run in plain words. */
export const actSentences = ({ entry, run }: Pick<FoundRun, 'entry' | 'run'>): readonly Sentence[] =>
  actsIn(entry, repeat(entry.protocol, run), run.acts);

/** An act, and what has come of it by the time of the next one. A run can begin with news and without an act. */
export interface Turn {
  readonly act: Sentence | null;
  readonly results: readonly Sentence[];
}

/** Of the news after an act, a turn has the last ones, and before them at most this many key moments. */
const mostKeys = 2;

/** A run in a few lines: its acts with the news of the story between them, and the alarm with which it ends. */
export function turnsOf({ entry, run }: Pick<FoundRun, 'entry' | 'run'>) {
  const trace = repeat(entry.protocol, run);
  const scenes = toArray(tell(trace, entry.story).scenes);
  const alarm = scenes.find(({ claim }) => claim.tone === 'broken');
  const newsIn = (after: number, before: number, last: number): readonly Sentence[] => {
    const news = scenes.filter(({ step }) => step > after && step < Math.min(before, alarm?.step ?? before));
    const split = Math.max(0, news.length - last);
    const keys = news.slice(0, split).filter(({ claim }) => claim.isKey);
    return [...keys.slice(-mostKeys), ...news.slice(split)].map(({ claim }) => claim.says);
  };
  const first = newsIn(-1, run.acts[0]?.step ?? run.steps, run.acts.length === 0 ? 2 : 0);
  const turns = run.acts.flatMap((done, i): readonly Turn[] => {
    const next = run.acts[i + 1]?.step;
    // The last steps before the harm explain it.
    const results = newsIn(done.step, next ?? run.steps, next === undefined ? 2 : 1);
    // A story can say more about a crash: “C tells only P1, and dies.”
    const told = done.act.type === 'crash' ? scenes.find(({ step }) => step === done.step)?.claim.says : undefined;
    const acts =
      told && !told.id.startsWith('story.act.') && alarm?.step !== done.step ? [told] : actsIn(entry, trace, [done]);
    return acts.map((act) => ({ act, results }));
  });
  return { turns: [...(first.length > 0 ? [{ act: null, results: first }] : []), ...turns], alarm: alarm?.claim };
}

function actsIn(entry: ProtocolEntry, trace: AnyTrace, acts: FoundRun['run']['acts']): readonly Sentence[] {
  const said = (id: string, values: Facts): Sentence => ({ id: `check.act.${id}`, values });
  return acts.flatMap(({ act, step }) => {
    const name = 'process' in act ? nameIn(trace, act.process) : '';
    if (act.type === 'start' || act.type === 'slowDisk') return said(act.type, { name });
    if (act.type === 'timer')
      return said(act.after === 0 ? 'timer' : 'timerMoved', { name, timer: act.timer, ms: act.after / 1000 });
    if (act.type === 'heal') return said('heal', {});
    if (act.type === 'partition' && act.groups.length === 1)
      return said('cutOff', { names: act.groups.flat().map((id) => nameIn(trace, id)) });
    if (act.type === 'crash' || act.type === 'die') {
      const message = sentJustBefore(trace, step, act.process);
      return message === undefined ? said('crash', { name }) : said('crashAfter', { name, message });
    }
    const done = at(trace.steps, step);
    return (
      messageAct(trace, step, entry) ?? (done === undefined ? [] : entry.portrait.narrate(trace, done).slice(0, 1))
    );
  });
}

function sentJustBefore(trace: AnyTrace, step: number, process: number): string | undefined {
  const [before] = slice(trace.steps, step - 1, step);
  if (before === undefined || actorOf(before) !== process) return undefined;
  return before.effects.findLast((effect) => effect.type === 'send')?.message.type;
}
