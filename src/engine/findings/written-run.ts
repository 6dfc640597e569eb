import type { ProtocolEntry } from '../contract/entry';
import type { Cell, Place, StorySentence } from '../contract/story';
import type { Translate } from '../i18n/translator';
import type { ProcessId } from '../kernel/ids';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import { actorOf, repeat, rewind, worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import type { Step } from '../kernel/trace';
import { at, slice, toArray } from '../kernel/vector';
import { nameIn, processOf } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import type { Scene } from '../story/telling';
import { type Done, lostWrite } from './disk-change';
import { messageAct } from './message-act';
import type { Replay } from './replay';
import { withUntoldSteps } from './untold-steps';
import { plain } from './words';

/** One line of a run that is written out. */
export interface Line {
  readonly step: number;
  readonly kind: 'act' | 'news' | 'missing' | 'alarm' | 'answer';
  readonly says: StorySentence;
  readonly because: StorySentence | null;
  /** The names of the processes that do what it tells. */
  readonly actors: readonly string[];
  /** It only makes a message early or late. */
  readonly isDelay?: boolean;
}

/** A line, and how each process looks after it. */
export type Row = Line & { readonly places: readonly Place[] };

/** Of the news between two acts, these last ones lead to the second act. Of the others, only key moments remain. */
const mostNews = 3;
/** A story with so few sentences keeps all of them. */
const shortStory = 16;

interface Remark extends Pick<Line, 'step' | 'says'> {
  readonly process: ProcessId | null;
}

/** What the story does not know. */
interface Extras {
  readonly missed: readonly Remark[];
  readonly moreNews: readonly Remark[];
  /** The steps that the cluster took to settle before the search began. Only their result matters. */
  readonly settled: number;
  readonly t: Translate;
}

/** A run with every act, and the news of the story that lead from one to the next. It ends with its alarm, or else with `answer`. */
export function writtenRun(
  { entry, run, trace, scenes: told }: Replay,
  answer: Sentence | null,
  { missed, moreNews, settled, t }: Extras,
): readonly Row[] {
  // The answer to a question can come later than the first alarm: a second value is proposed before it is chosen.
  const alarm = told.find(({ claim, step }) => claim.tone === 'broken' && (answer === null || step >= run.steps - 1));
  const scenes = alarm === undefined ? told : told.slice(0, told.indexOf(alarm));
  const end = alarm?.step ?? run.steps - 1;
  const news = scenes.filter(({ step, claim }, i) => {
    const next = run.acts.find((act) => act.step >= step)?.step ?? Number.POSITIVE_INFINITY;
    const isNeeded =
      i === 0 ||
      scenes.length <= shortStory ||
      claim.tone === 'broken' ||
      claim.isKey ||
      claim.contest !== null ||
      (scenes[i + mostNews]?.step ?? next) >= next;
    return next !== step && (isNeeded || losesEntry(entry, trace, step));
  });
  const isTimed = ({ step }: Scene): boolean => isTimeout(at(trace.steps, step));
  const toLine = (scene: Scene): Line => lineOf(scene, trace);
  const remark = (kind: Line['kind'], { step, says, process }: Remark): Line => ({
    step,
    kind,
    says,
    because: kind === 'missing' ? missing : null,
    actors: namesOf(trace, process),
  });
  const lines = [
    ...actLines(entry, trace, scenes, t),
    // In one step, a timeout is the cause of what a process does wrong, and other news is its result.
    ...news.filter(isTimed).map(toLine),
    ...missed.map((each) => remark('missing', each)),
    ...news.filter((scene) => !isTimed(scene)).map(toLine),
    ...moreNews.map((each) => remark('news', each)),
    ...(alarm === undefined ? [] : [...drownedBy(alarm, entry, trace), alarm].map(toLine)),
    ...(alarm === undefined && answer !== null ? [remark('answer', { step: end, says: answer, process: null })] : []),
  ];
  const kept = lines
    .filter(({ step }) => step <= end)
    .sort((a, b) => a.step - b.step)
    .filter((line, i, all) => !isRepeated(line, all.slice(0, i)));
  const start = kept.findIndex(({ kind, step }) => kind !== 'news' || step >= settled);
  const joined = withDelaysFolded(withTimeoutsJoined(kept.slice(Math.max(0, start - 1)), trace, t));
  return withCommitsKept(withPlaces(withUntoldSteps(joined, entry, trace, t), entry, trace, end));
}

/** A random run can have a hundred late messages. With more than these, none has a line of its own. */
const mostDelays = 8;
const isDelay = (line: Line): boolean => line.isDelay === true;

function withDelaysFolded(lines: readonly Line[]): readonly Line[] {
  if (lines.filter(isDelay).length <= mostDelays) return lines;
  const first = lines.find(isDelay);
  const says = { id: 'check.act.manyLate', values: {} };
  return lines.flatMap((line) => (line === first ? { ...line, says, isDelay: false } : isDelay(line) ? [] : line));
}

/** A timer that an act ends, and what its process then does, share a line. */
function withTimeoutsJoined(lines: readonly Line[], { steps }: AnyTrace, t: Translate): readonly Line[] {
  const causes = new Map<Line, Line>();
  for (const line of lines) {
    const done = at(steps, line.step)?.occurrence;
    const act = line.kind === 'act' && done?.type === 'act' ? done.act : null;
    if (act?.type !== 'timer' || act.after > 0) continue;
    const timeout = [...slice(steps, line.step)].find((step) => isTimeout(step) && actorOf(step) === act.process);
    const result = lines.find(({ step, kind }) => kind === 'news' && step === timeout?.index);
    if (result) causes.set(result, line);
  }
  return lines.flatMap((line): readonly Line[] => {
    const cause = causes.get(line);
    if (cause) return [{ ...line, kind: 'act', actors: cause.actors, says: plain(`${t(cause.says)} ${t(line.says)}`) }];
    return [...causes.values()].includes(line) ? [] : [line];
  });
}

const isTimeout = (step?: Step<ProtocolTypes>): boolean =>
  step?.occurrence.type === 'event' && step.occurrence.event.kind === 'timer';

/** Whether a log gets shorter in this step. Without a line, its card would change for no reason. */
function losesEntry({ story }: ProtocolEntry, trace: AnyTrace, step: number): boolean {
  const [before = 0, after = 0] = [step - 1, step].map((each) => {
    const world = worldAt(trace, each);
    return world.processes.flatMap((process) => story.place(process, world).cells).length;
  });
  return after < before;
}

/** Adds how the processes look after each line. The first line shows them once they have started, and the last one at `end`. */
export function withPlaces(lines: readonly Line[], entry: ProtocolEntry, trace: AnyTrace, end: number): readonly Row[] {
  const begin = toArray(trace.steps).findIndex(({ occurrence }) => occurrence.type !== 'boot') - 1;
  // If all others are cut off, the last one reaches nobody either. So only these count as cut off.
  const named = toArray(trace.interventions).flatMap(({ act }) => (act.type === 'partition' ? act.groups.flat() : []));
  return lines.map((line, i) => {
    const world = worldAt(trace, i === lines.length - 1 ? end : Math.max(begin, line.step));
    const places = world.processes.map((process, position) => {
      const place = entry.story.place(process, world);
      // The stage draws a cut between the cards. A line has only the cards that have changed.
      const links = world.links[position]?.toSpliced(position, 1) ?? [];
      return named.includes(process.id) && links.every(({ cut }) => cut)
        ? { ...place, stance: [...place.stance, cutOff] }
        : place;
    });
    return { ...line, places };
  });
}

/** On the stage, a process can forget a commit. Next to “1.2 was committed”, a hollow 1.2 would look like a contradiction. */
function withCommitsKept(rows: readonly Row[]): readonly Row[] {
  // By the position of the process. What only another one knows would hide the cause of a stale read.
  const learnt = new Set<string>();
  const known = (cell: Cell, process: number): Cell => {
    const key = `${process} ${keyOf(cell)}`;
    if (cell.committed) learnt.add(key);
    return cell.where !== 'missing' && learnt.has(key) ? { ...cell, committed: true } : cell;
  };
  return rows.map((row) => ({
    ...row,
    places: row.places.map((place, i) => ({ ...place, cells: place.cells.map((cell) => known(cell, i)) })),
  }));
}

export const keyOf = ({ slot, label, era, writes }: Cell): string => JSON.stringify([slot, label, era, writes]);

const missing: Sentence = { id: 'check.missing', values: {} };
const cutOff: Sentence = { id: 'check.cutOff', values: {} };

const namesOf = (trace: AnyTrace, id: ProcessId | null): readonly string[] => (id === null ? [] : [nameIn(trace, id)]);

const lineOf = ({ step, claim: { tone, says, because, actor } }: Scene, trace: AnyTrace): Line => ({
  step,
  says,
  because,
  actors: namesOf(trace, actor),
  kind: tone === 'broken' ? 'alarm' : 'news',
});

/** A claim comes again when its reason changes. Without an act in between, that is no news here. */
const isRepeated = ({ kind, says }: Line, before: readonly Line[]): boolean =>
  kind === 'news' &&
  before
    .slice(before.findLastIndex((each) => each.kind === 'act') + 1)
    .some((each) => textOf(each.says) === textOf(says));

const textOf = (sentence: Sentence): string => JSON.stringify(sentence);

/** The page says only the heaviest claim. So an alarm hides the news of its own step, although that is its cause. */
function drownedBy(alarm: Scene, { story }: ProtocolEntry, trace: AnyTrace): readonly Scene[] {
  const before = story.claims(rewind(trace, alarm.step - 1)).map(({ says }) => textOf(says));
  const done = at(trace.steps, alarm.step);
  const actor = done && actorOf(done);
  const [claim] = story
    .claims(rewind(trace, alarm.step))
    .filter(
      ({ tone, says, step = alarm.step }) => tone === 'plain' && step === alarm.step && !before.includes(textOf(says)),
    )
    .filter(({ about }) => about.some((each) => each.type === 'process' && each.id === actor))
    .sort((a, b) => b.weight - a.weight);
  return claim === undefined ? [] : [{ ...alarm, claim }];
}

/** A protocol can say more about an act: “C tells only P1, and dies.” Acts on the messages of one broadcast share a line. */
function actLines(entry: ProtocolEntry, trace: AnyTrace, scenes: readonly Scene[], t: Translate): readonly Line[] {
  const own = (sentence?: StorySentence | null) => (sentence && !sentence.isGeneral ? sentence : null);
  const lines: Line[] = [];
  for (const done of slice(trace.interventions)) {
    const { step, act } = done;
    // The story has no sentence for these acts, so its claim is about something else.
    const isUntold = 'message' in act || (act.type === 'timer' && act.after === 0);
    const claim = isUntold ? undefined : scenes.find((scene) => scene.step === step)?.claim;
    const says = own(claim?.says) ?? actSentence(entry, trace, done);
    if (says === null) continue;
    const last = lines.at(-1);
    const joined = last?.step === step - 1 ? joinedWith(last.says, says) : null;
    if (joined !== null) lines.pop();
    const lost = own(claim?.says) ? null : lostWrite(entry, trace, done, t);
    // The loss of the opening or the end of a connection is told as a change of the order.
    const isDelay =
      'message' in act &&
      (act.type === 'delay' || act.type === 'deliverNow' || messageAct(trace, step, entry) === null);
    const actors =
      claim && own(claim.says) ? namesOf(trace, claim.actor) : actorsOf(act).map((id) => nameIn(trace, id));
    lines.push({ step, kind: 'act', says: joined ?? says, because: lost ?? own(claim?.because), actors, isDelay });
  }
  return lines;
}

/** The processes that an act stops, starts or cuts off. A request is the act of a client. */
function actorsOf(act: Done['act']): readonly ProcessId[] {
  if (act.type === 'partition') return act.groups.length === 1 ? act.groups.flat() : [];
  return 'process' in act && act.type !== 'request' ? [act.process] : [];
}

function joinedWith(first: Sentence, { id, values }: Sentence): Sentence | null {
  const { to, message, from } = first.values;
  const isAlike = first.id === id && message === values.message && from === values.from;
  return isAlike && to && values.to ? { id, values: { ...values, to: [to, values.to].flat().map(String) } } : null;
}

/** The acts of a run in plain words. */
export function actSentences({ entry, run }: Pick<Replay, 'entry' | 'run'>): readonly Sentence[] {
  const trace = repeat(entry.protocol, run);
  return run.acts.flatMap((done) => actSentence(entry, trace, done) ?? []);
}

export function actSentence(entry: ProtocolEntry, trace: AnyTrace, { act, step }: Done): Sentence | null {
  const said = (id: string, values: Facts): Sentence => ({ id: `check.act.${id}`, values });
  const name = 'process' in act ? nameIn(trace, act.process) : '';
  if (act.type === 'start')
    return said('start', { name, isAgain: Number(processOf(worldAt(trace, step - 1), act.process)?.incarnation) > 0 });
  if (act.type === 'slowDisk') return said(act.type, { name, isSlow: act.factor > 1 });
  if (act.type === 'timer') return said(act.after === 0 ? 'timer' : 'timerMoved', { name, timer: act.timer });
  if (act.type === 'heal') return said('heal', {});
  if (act.type === 'partition' && act.groups.length === 1)
    return said('cutOff', { names: act.groups.flat().map((id) => nameIn(trace, id)) });
  if (act.type === 'crash' || act.type === 'die') {
    const message = sentJustBefore(trace, step, act.process);
    return message === undefined ? said('crash', { name }) : said('crashAfter', { name, message });
  }
  const done = at(trace.steps, step);
  // The opening or the end of a connection has no name.
  if ('message' in act) return messageAct(trace, step, entry) ?? said('reordered', {});
  return (done && entry.portrait.narrate(trace, done)[0]) ?? null;
}

function sentJustBefore(trace: AnyTrace, step: number, process: number): string | undefined {
  const before = [...slice(trace.steps, 0, step)].findLast(({ occurrence }) => occurrence.type !== 'act');
  if (before === undefined || actorOf(before) !== process) return undefined;
  return before.effects.findLast((effect) => effect.type === 'send')?.message.type;
}
