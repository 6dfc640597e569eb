import { createTranslator, type Translate } from '../../../engine/i18n/translator';
import type { Instant } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import { at, lowerBound, slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { foresee } from '../../../engine/runs/foresee';
import type { Note } from '../../../engine/runs/made-run';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf, lastStep } from '../../../engine/runs/timeline';
import { type Chapter, chaptersOf } from '../../../engine/story/chapters';
import { onPaper, type SaidNote, withNotes } from '../../../engine/story/notes';
import { type PacedReading, type Reading, readingOf, usualLatency } from '../../../engine/story/reading';
import { type Scene, type Telling, tell } from '../../../engine/story/telling';
import { withoutHandling } from '../../../engine/story/without-handling';
import { noteFor, sharedSteps } from '../branches/branches';
import type { Language, PlayerState } from '../contract';
import { usedLast } from '../run/used-last';
import { toldTrace } from './partly-told';

/** The current run as the page tells it, and the clock of its reader. */
export interface ToldRun {
  readonly telling: Telling;
  readonly chapters: readonly Chapter[];
  readonly reading: Reading;
  /** Where the page opens the run: before its point. Null: at the beginning, because a note explains how the processes start. */
  readonly opening: Scene | null;
}

type Told = Pick<
  PlayerState,
  'branches' | 'branch' | 'entry' | 'scenario' | 'notes' | 'scriptEnd' | 'language' | 'isWorkbench'
> & { readonly isCompared?: boolean };
export interface PacedRun extends ToldRun {
  readonly reading: PacedReading;
}
interface Known extends PacedRun {
  readonly trace: AnyTrace;
  readonly notes: readonly Note[];
  readonly language: Language;
  readonly scriptEnd: number;
  readonly isCompared: boolean;
}
/** One entry for each of two runs. */
let known: readonly Known[] = [];

export function toldRun(state: Told): PacedRun {
  const trace = toldTrace(state);
  const { notes, language, scriptEnd, isCompared = false } = state;
  const isKnown = (one: Known): boolean =>
    one.trace === trace &&
    one.notes === notes &&
    one.language === language &&
    one.scriptEnd === scriptEnd &&
    one.isCompared === isCompared;
  const found = known.find(isKnown) ?? { trace, notes, language, scriptEnd, isCompared, ...told(state, trace) };
  known = usedLast(known, found);
  return found;
}

function told(state: Told, trace: AnyTrace): PacedRun {
  const { language, entry } = state;
  // In the Workbench, the run ends with the last act. What happens to its messages decides how the stage shows them.
  const whole = state.isWorkbench ? foresee(trace, entry) : trace;
  const notes = saidIn(language, state.isCompared ? onPaper(notesOf(state)) : notesOf(state));
  const noted = withNotes(tell(whole, entry.story), isFull(trace) ? [...notes, lastNote(trace, language)] : notes);
  // The author of a scenario or a stop has made its choices, and not the user.
  const telling = withoutHandling(noted, sharedSteps(state));
  return {
    telling,
    chapters: chaptersOf(telling.scenes),
    reading: readingAloud(whole, telling, createTranslator(language)),
    opening: openingOf(state, trace, telling),
  };
}

/** A full run takes no more acts. So it must not end with a note that asks for one. */
const isFull = ({ steps }: AnyTrace): boolean => steps.length >= runLimits.steps;
const lastNote = (trace: AnyTrace, language: Language): SaidNote => ({
  ...{ step: lastStep(trace), at: endOf(trace) },
  text: createTranslator(language)('playing.halted.limit'),
});

/** The scene before the act that the scenario names, else before the first fault. If a note is earlier, before the first act. */
function openingOf({ scenario, notes }: Told, { interventions }: AnyTrace, { scenes }: Telling): Scene | null {
  const acts = [...slice(interventions)];
  const first = acts[0]?.step ?? 0;
  const fault = acts.find(({ act }) => /^(crash|die|cut|partition)$/.test(act.type))?.step ?? first;
  const point =
    acts[Number(scenario.parts.fields.opens) - 1]?.step ??
    [fault, first].find((step) => notes.every((note) => note.step >= step));
  return point === undefined ? null : (at(scenes, lowerBound(scenes, ({ step }) => step >= point) - 1) ?? null);
}

export const saidIn = (language: Language, notes: readonly Note[]): readonly SaidNote[] =>
  notes.map((note) => ({ ...note, text: note.text[language] ?? note.text.en ?? '' }));

/** The clock for a reader of these words. */
export function readingAloud(trace: AnyTrace, telling: Telling, words: Translate): PacedReading {
  const timeOf = (scene: Scene): number => secondsToRead(scene, words);
  return readingOf(telling, endOf(trace), usualLatency(trace), timeOf);
}

export const secondsToRead = ({ claim: { says, because } }: Scene, words: Translate): number =>
  readingSeconds([says, because].map((each) => (each === null ? '' : words(each))).join(' '));

/** The notes that belong to this branch. After an act of the user they no longer fit. */
export const notesOf = (state: Told): readonly Note[] =>
  state.notes.filter((note) => noteFor({ ...state, step: note.step }) === note);

/** One second, and time for each word. Two Chinese characters count as a word and a half. */
export function readingSeconds(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const words = text.match(/[A-Za-z0-9][^\s\p{Script=Han}]*/gu)?.length ?? 0;
  return 1 + 0.17 * (words + 0.75 * characters);
}

/** The position of the scene at a step. Zero if no scene has begun. */
export const sceneAt = ({ telling: { scenes } }: ToldRun, step: number): number =>
  Math.max(0, lowerBound(scenes, (scene) => scene.step > step) - 1);

export const currentScene = (state: Told & Pick<PlayerState, 'step'>): Scene | null => {
  const run = toldRun(state);
  return at(run.telling.scenes, sceneAt(run, state.step)) ?? null;
};

/**
 * Where the page stops to show a scene. Some protocols send each message in a step of its own, right after the decision. The stop
 * comes after those steps, or the picture would lack the messages that the sentence names.
 */
export function stopOf(state: Told, position: number): Instant | undefined {
  const { scenes, lanes } = toldRun(state).telling;
  const { steps, setup } = currentTrace(state);
  const scene = at(scenes, position);
  if (scene === undefined) return undefined;
  // The answer leaves only after the disk has erased the entries that the sentence is about.
  const isErasing = lanes.some(({ spans }) =>
    at(spans, lowerBound(spans, (span) => span.at > scene.at) - 1)?.place.cells.some(
      ({ where }) => where === 'missing',
    ),
  );
  if (isErasing) return scene.at;
  let stop = { index: scene.step, at: scene.at };
  for (const step of slice(steps, scene.step + 1, at(scenes, position + 1)?.step)) {
    // No message is this fast, so an effect of the scene can only be a step of the same process.
    if (step.at - scene.at >= setup.timing.latency[0]) break;
    if (step.cause === stop.index && step.effects.some(({ type }) => type === 'send')) stop = step;
  }
  return stop.at;
}
