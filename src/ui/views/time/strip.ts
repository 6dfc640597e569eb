import { isDown, type Place } from '../../../engine/contract/story';
import { createTranslator } from '../../../engine/i18n/translator';
import { at, slice } from '../../../engine/kernel/vector';
import { saidIn, withNotes } from '../../../engine/narration/notes';
import { readingAloud } from '../../../engine/narration/reading-time';
import { openScenario } from '../../../engine/runs/opening';
import type { Registry, ScenarioSource } from '../../../engine/runs/registry';
import { lengthOf, type Reading, secondAt } from '../../../engine/story/reading';
import type { Telling } from '../../../engine/story/telling';
import { tellInParts } from '../../../engine/story/telling';
import type { Language } from '../../../state/player/contract';
import { paintOf } from '../../stage/era-colour';
import { eraClass } from '../../stage/mark';

/** A small picture of a run: a path for each colour. Lanes are lines, so that a path can contain many of them. */
export interface Strip {
  readonly bar: number;
  readonly paths: readonly { readonly look: string; readonly d: string }[];
}

export const stripSize = { width: 400, height: 40 };
/** Few lanes do not become thicker than this. */
const widestPitch = 9;
/** Between a bar and the next. */
const gap = 0.8;

/** Runs a scenario in parts, and draws it. Null if it does not open. */
export function* drawStrip(
  source: ScenarioSource,
  registry: Registry,
  language: Language,
): Generator<unknown, Strip | null> {
  const opened = openScenario(source, registry);
  yield;
  if (!opened.ok) return null;
  const { trace, entry, notes } = opened;
  const telling = withNotes(yield* tellInParts(trace, entry.story), saidIn(language, notes));
  return stripOf(telling, readingAloud(trace, telling, createTranslator(language)));
}

/** Draws the lanes of a run over the time of its reader, so that the strip looks like the time line of the run. */
export function stripOf({ lanes, scenes }: Pick<Telling, 'lanes' | 'scenes'>, reading: Reading): Strip {
  const pitch = Math.min(widestPitch, stripSize.height / lanes.length);
  const scale = stripSize.width / Math.max(lengthOf(reading), 1);
  const broken = [...slice(scenes)].find(({ claim }) => claim.tone === 'broken');
  const brokenFrom = broken === undefined ? stripSize.width : secondAt(reading, broken.at) * scale;
  const paths = new Map<string, string>();
  for (const [i, { spans }] of lanes.entries()) {
    const y = round((stripSize.height - pitch * (lanes.length - 2 * i - 1)) / 2);
    const draw = (look: string, from: number, to: number): void => {
      if (to - from > gap) paths.set(look, `${paths.get(look) ?? ''}M${round(from)} ${y}H${round(to - gap)}`);
    };
    let from = 0;
    for (const [k, { place }] of [...slice(spans)].entries()) {
      const next = at(spans, k + 1);
      const look = lookOf(place);
      // Join spans of the same colour.
      if (next !== undefined && lookOf(next.place) === look) continue;
      const to = next === undefined ? stripSize.width : secondAt(reading, next.at) * scale;
      if (look === 'is-plain') {
        draw(look, from, Math.min(to, brokenFrom));
        draw('is-broken', Math.max(from, brokenFrom), to);
      } else if (look !== null) draw(look, from, to);
      from = to;
    }
  }
  return { bar: round(pitch * 0.76), paths: Array.from(paths, ([look, d]) => ({ look, d })) };
}

const round = (value: number): number => Math.round(value * 10) / 10;

/** The class for its colour. A dead process leaves a gap. */
function lookOf(place: Place): string | null {
  const { role, era } = place;
  if (isDown(place)) return null;
  if (era === 'vacant') return 'is-vacant';
  if (era === 'none') return role === 'locked' ? 'is-locked' : 'is-plain';
  const kind = role === 'leads' || role === 'proposes' ? ' is-solid' : role === 'stale' ? ' is-stale' : '';
  return `${eraClass(paintOf(place))}${kind}`;
}
