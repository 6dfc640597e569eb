import { createTranslator } from '../../../engine/i18n/translator';
import { instant } from '../../../engine/kernel/ids';
import { lowerBound, slice } from '../../../engine/kernel/vector';
import { legsOf } from '../../../engine/story/pacing';
import { type Scale, usualLatency } from '../../../engine/story/reading';
import { tell } from '../../../engine/story/telling';
import type { PlayerState } from '../contract';
import { secondsToRead } from '../story/told-run';
import type { LiveStretch } from './live-stretch';

/** Keeps the scale growing, even between two steps that follow each other at once. */
const shortestLeg = 0.02;

/** The clock of somebody who watches every round of a stretch. No sentence goes before there was time to read it. */
export function scaleOf(stretch: LiveStretch, { entry, language }: Pick<PlayerState, 'entry' | 'language'>): Scale {
  const { trace, from, to, rounds } = stretch;
  const { scenes } = tell(trace, entry.story);
  const said = [...slice(scenes, Math.max(0, lowerBound(scenes, ({ at }) => at > from) - 1))];
  const ends = [...said.slice(1).map(({ at }) => at), to];
  const [seconds, instants] = [[0], [from]];
  for (const [i, end] of ends.entries()) {
    const legs = legsOf({ from: instant(ends[i - 1] ?? from), to: end }, rounds, usualLatency(trace));
    // The last sentence stays, and gets its time in the next stretch.
    const scene = i + 1 < said.length ? said[i] : undefined;
    const toRead = scene === undefined ? 0 : secondsToRead(scene, createTranslator(language));
    const toWatch = legs.reduce((sum, { least }) => sum + Math.max(least, shortestLeg), 0);
    for (const leg of legs) {
      seconds.push((seconds.at(-1) ?? 0) + Math.max(leg.least, shortestLeg) * Math.max(1, toRead / toWatch));
      instants.push(leg.to);
    }
  }
  return { seconds, instants };
}
