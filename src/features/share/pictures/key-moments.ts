import { type Instant, instant, stepIndex } from '../../../engine/kernel/ids';
import { isSave } from '../../../engine/kernel/run';
import type { Claim } from '../../../engine/kernel/story';
import { at, slice, vectorOf } from '../../../engine/kernel/vector';
import { hasCutLink } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { type Chapter, chaptersOf } from '../../../engine/story/chapters';
import { isNote } from '../../../engine/story/notes';
import { instantAt, secondAt } from '../../../engine/story/reading';
import type { Scene } from '../../../engine/story/telling';
import { withoutHandling } from '../../../engine/story/without-handling';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import { sceneAt, type ToldRun } from '../../../state/player/story/told-run';
import type { StagePart } from './stage-svg';

export interface KeyMoment {
  readonly scene: Scene;
  /** The instant of its picture. */
  readonly now: Instant;
}

/** Three fit on a page. */
const mostMoments = 6;

/** The chapters that a range of steps touches. */
export function chaptersIn(told: ToldRun, { from, to }: StepRange): readonly Chapter[] {
  const run = { ...told, telling: withoutHandling(told.telling) };
  return chaptersOf(vectorOf([...slice(run.telling.scenes, sceneAt(run, from), sceneAt(run, to) + 1)]));
}

/**
 * Chooses the moments for a handout. Broken properties, the point of the run, its end and faults come first. If there is
 * room, each other chapter gets one too. Of equal moments it takes the one that is farthest from the others.
 */
export function keyMoments(run: ToldRun, trace: AnyTrace, range: StepRange): readonly KeyMoment[] {
  const chapters = chaptersIn(run, range);
  const scenes = chapters.flatMap((chapter) => chapter.scenes);
  const rankOf = rankIn(trace, scenes);
  const heads = new Set(headsOf(chapters, trace));
  const secondOf = (scene: Scene): number => secondAt(run.reading, scene.at);
  // If the page skips the start-up of a run, the handout does so too.
  const begun = run.opening === null ? 0 : (at(trace.interventions, 0)?.step ?? 0);
  // What the user does during a cut is the point of such a run, such as a write on the wrong side.
  const acted = new Set([...slice(trace.interventions)].map(({ step }) => step));
  const atCuts = new Set(
    scenes.filter(({ step }) => acted.has(step) && hasCutLink(worldOf(trace, stepIndex(step - 1)))),
  );
  const chosen: Scene[] = [];
  const weigh = (scene: Scene): number => {
    const distances = chosen.map((other) => Math.abs(secondOf(other) - secondOf(scene)));
    const rank = Math.max(rankOf(scene), atCuts.has(scene) ? 1.2 : 0);
    if (rank > 0 && rank < 3 && scene.step < begun) return -1;
    const matters = rank > 1 || heads.has(scene) ? rank : Math.sign(rank) - 1;
    return 10_000 * matters + Math.min(9999, ...distances);
  };
  while (chosen.length < Math.min(mostMoments, scenes.length)) {
    const others = scenes.filter((scene) => !chosen.includes(scene));
    chosen.push(highest(others, weigh));
  }
  const end = instantOf(trace, stepIndex(range.to));
  const instantFor = ({ at, step, claim }: Scene, next?: Scene): Instant => {
    // An alarm stays, but the cluster can soon look healthy again.
    if (claim.tone === 'broken') return at;
    // Halfway through a very short sentence, only some processes have started, or only some messages have left.
    const isShort = next !== undefined && next.at - at < trace.setup.timing.latency[0] / 4;
    const now = isShort ? next.at - 1 : middleOf(run, at, next?.at ?? end);
    // A value is chosen with two disks. A picture with the third one would teach that it needs all.
    const later = claim.isKey || actAt(trace, step) === 'start' ? [...slice(trace.steps, step + 1, next?.step)] : [];
    const saved = later.find(isSave);
    return instant(Math.max(at, saved ? Math.min(now, saved.at - 1) : now));
  };
  return scenes.flatMap((scene, i) =>
    chosen.includes(scene) ? [{ scene, now: instantFor(scene, scenes[i + 1]) }] : [],
  );
}

/** A sentence of a run in short. Only a key sentence has its reason. */
export interface Line extends Pick<Claim, 'says' | 'because'> {
  readonly step: number;
}

/** A run in short: every act, the key sentences, and one sentence of each chapter. */
export function linesOf({ run, trace, entry }: StagePart): readonly Line[] {
  const chapters = chaptersOf(withoutHandling(run.telling).scenes);
  const scenes = chapters.flatMap((chapter) => chapter.scenes);
  const [heads, isFirst] = [headsOf(chapters, trace), isFirstIn(scenes)];
  const acts = [...slice(trace.interventions)];
  const isAct = (scene: Scene): boolean => acts.some(({ step }) => step === scene.step);
  const told = scenes
    .filter((scene) => heads.includes(scene) || isFirst(scene) || isAct(scene))
    .map((scene) => ({
      step: scene.step,
      says: scene.claim.says,
      // A note on an act says why that act matters.
      because: isFirst(scene) || (isAct(scene) && isNote(scene.claim)) ? scene.claim.because : null,
    }));
  // The story passes over a request or a crash if it has something more important to say. It sums up acts on links by itself.
  const untold = acts.flatMap(({ act, step }) => {
    const isMissing = 'process' in act && ranks[act.type] && !told.some((line) => line.step === step);
    const done = isMissing ? at(trace.steps, step) : undefined;
    const [says] = done === undefined ? [] : entry.portrait.narrate(trace, done);
    return says === undefined ? [] : [{ step, says, because: null }];
  });
  return [...told, ...untold].sort((a, b) => a.step - b.step);
}

/**
 * The sentence that fits the title of each chapter. Of equal ones, the last says how the chapter ends. If several sentences
 * bear the title, a key sentence without it has another subject, such as a read in a chapter about a write.
 */
function headsOf(chapters: readonly Chapter[], trace: AnyTrace): readonly Scene[] {
  const rankOf = rankIn(
    trace,
    chapters.flatMap(({ scenes }) => scenes),
  );
  return chapters.map(({ scenes }) => {
    const isLong = scenes.filter(({ claim }) => claim.chapter !== null).length > 1;
    const fitting = scenes.filter(({ claim }) => !(isLong && claim.isKey && claim.chapter === null));
    return highest(fitting.reverse(), rankOf);
  });
}

/** Whether a scene is the first one with its key sentence. */
const isFirstIn =
  (scenes: readonly Scene[]) =>
  (scene: Scene): boolean =>
    scenes.find(({ claim }) => claim.isKey && claim.kind === scene.claim.kind) === scene;

function rankIn(trace: AnyTrace, scenes: readonly Scene[]): (scene: Scene) => number {
  const isFirst = isFirstIn(scenes);
  return (scene) => {
    const { tone, isKey, contest } = scene.claim;
    const before = scenes[scenes.indexOf(scene) - 1];
    if (tone === 'broken') return 4;
    // If a scenario gives one sentence a chapter of its own, that is a picture to keep.
    const after = scenes[scenes.indexOf(scene) + 1];
    if (scene.isTitled && after?.claim.chapter !== null) return 3.5;
    if (scene === scenes.at(-1)) return 3;
    // A second sentence about the same moment would have the same picture, unless a disk has changed.
    if (isKey && isFirst(scene)) return before?.claim.isKey === true && !isSave(at(trace.steps, scene.step)) ? 1 : 3;
    // Each new leader matters, and why it wins, but less than a fault.
    if (isKey || contest !== null) return 1.5;
    // At the beginning, nothing has happened yet.
    if (scene === scenes[0]) return 0.8;
    return ranks[actAt(trace, scene.step)] ?? 1;
  };
}

/** The type of the act at a step. Empty for any other step. */
function actAt({ steps }: AnyTrace, step: number): string {
  const occurrence = at(steps, step)?.occurrence;
  return occurrence?.type === 'act' ? occurrence.act.type : '';
}

/** Faults are important. What follows a request says more than the request. What is only slow matters later, if at all. */
const ranks: Readonly<Record<string, number>> = {
  ...{ crash: 2, die: 2, start: 2, pause: 2, wipe: 2, partition: 2, cut: 2, drop: 2 },
  ...{ request: 0.9, skew: 0, slowDisk: 0, slowLink: 0, latency: 0, delay: 0 },
};

/** In the middle of a sentence, its messages are in the air. */
function middleOf({ reading }: ToldRun, from: Instant, to: Instant): Instant {
  const second = (secondAt(reading, from) + secondAt(reading, to)) / 2;
  return instant(Math.floor(instantAt(reading, second)));
}

/** The first item with the highest value. */
const highest = <T>(items: readonly T[], weigh: (item: T) => number): T =>
  items.reduce((best, item) => (weigh(item) > weigh(best) ? item : best));
