import { createTranslator } from '../../../engine/i18n/translator';
import type { Instant, StepIndex } from '../../../engine/kernel/ids';
import { lowerBound, slice } from '../../../engine/kernel/vector';
import { shortestSentence } from '../../../engine/narration/quick-pace';
import { secondsToRead } from '../../../engine/narration/reading-time';
import { lengthened, withTimeForVotes } from '../../../engine/narration/timed-legs';
import { changedVotes } from '../../../engine/story/changed-votes';
import { type Interval, legsOf } from '../../../engine/story/pacing';
import { type Scale, usualLatency } from '../../../engine/story/reading';
import { type Scene, type Telling, tell } from '../../../engine/story/telling';
import { withTrace } from '../branches/branches';
import type { PlayerState } from '../contract';
import { narrationOf } from '../story/narration-of';
import { playsQuickly } from '../story/pace';
import { liveHeadline } from '../story/played-run';
import { toldRun } from '../story/told-run';
import type { LiveStretch } from './live-stretch';

/** Keeps the scale growing, even between two steps that follow each other at once. */
const shortestLeg = 0.02;

/** The clock of somebody who watches every round of a stretch. No sentence goes before there was time to read it. */
export function scaleOf(stretch: LiveStretch, state: PlayerState, storyEnd: StepIndex): Scale {
  const { trace, from, to, rounds } = stretch;
  const [telling, usual] = [tell(trace, state.entry.story), usualLatency(trace)];
  const scenes = scenesFrom(from, telling);
  // Without a new sentence, the copy needs no key scenes.
  const isQuick = scenes.length > 1 && playsQuickly(state);
  const said = isQuick ? headlinesIn(stretch, state, storyEnd) : scenes;
  const changes = playsQuickly(state)
    ? changedVotes(telling.lanes, usual).filter((change) => change.to > from && change.to <= to)
    : [];
  const watched = said.map((scene, i) =>
    splitAt(changes, { from: i === 0 ? from : scene.at, to: said[i + 1]?.at ?? to })
      .flatMap((gap) => legsOf(gap, rounds, usual))
      .filter((leg) => !isQuick || leg.to > leg.from)
      .map((leg) => ({ ...leg, seconds: Math.max(leg.least, shortestLeg), isStill: isQuick && leg.kind !== 'round' })),
  );
  const spaced = withTimeForVotes(watched, changes);
  const words = createTranslator(state.language);
  const legs = said.flatMap((scene, i) => {
    // The last sentence gets its time in the next stretch. A new key sentence cannot wait, because the end would replace it.
    const stays = i === said.length - 1 && (!isQuick || i === 0);
    return lengthened(
      spaced[i] ?? [],
      stays ? 0 : Math.max(secondsToRead(scene, words), isQuick ? shortestSentence : 0),
    );
  });
  const seconds = [0];
  for (const leg of legs) seconds.push((seconds.at(-1) ?? 0) + leg.seconds);
  return { seconds, instants: [from, ...legs.map((leg) => leg.to)] };
}

/** Splits a time at both ends of each of these intervals, which are in order. */
function splitAt(intervals: readonly Interval[], { from, to }: Interval): readonly Interval[] {
  const inside = intervals.flatMap((each) => [each.from, each.to]).filter((when) => from < when && when < to);
  const ends = [...new Set(inside), to];
  return ends.map((end, i) => ({ from: ends[i - 1] ?? from, to: end }));
}

/** The scene that shows at an instant, and all later ones. */
const scenesFrom = (from: Instant, { scenes }: Telling): readonly Scene[] => [
  ...slice(scenes, Math.max(0, lowerBound(scenes, ({ at }) => at > from) - 1)),
];

/** Each headline of a stretch, with the instant at which it appears. */
function headlinesIn({ trace, from }: LiveStretch, state: PlayerState, storyEnd: StepIndex): readonly Scene[] {
  const copy = { ...state, branches: withTrace(state.branches, state.branch, trace) };
  const shown = (scene: Scene): Scene => {
    const headline = liveHeadline(scene, copy, storyEnd);
    return headline.step <= storyEnd ? narrationOf(copy).restingAt(headline, storyEnd) : headline;
  };
  return scenesFrom(from, toldRun(copy).telling)
    .map((scene) => ({ ...scene, claim: shown(scene).claim }))
    .filter(({ claim }, i, all) => claim !== all[i - 1]?.claim);
}
