import { isDown, type Place } from '../../../engine/contract/story';
import { inMs } from '../../../engine/findings/in-ms';
import type { Translate } from '../../../engine/i18n/translator';
import type { Instant, ProcessId } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { slice, type Vector } from '../../../engine/kernel/vector';
import type { Speaker } from '../../../engine/story/own-name';
import type { Cut, Lane, Span } from '../../../engine/story/telling';
import { keyName } from '../../caption/key-marks';
import type { Mark } from './marks';

export interface DrawnLane {
  readonly name: string;
  readonly lane: Lane;
  readonly marks: readonly Mark[];
  readonly cuts: Vector<Cut>;
  /** A cut is drawn only between a lane and the next one. */
  readonly next: { readonly id: ProcessId; readonly name: string } | undefined;
}

/** A listener gets only the newest states, marks and cuts: this many of each. */
export const mostSpoken = 8;

/**
 * What the picture shows of a lane, in words. It leaves out the details of the card, which could answer a question.
 * A state that begins at `now` has no length in the picture yet, and can belong to a later step. So it is left out too.
 */
export function describeLane(drawn: DrawnLane, now: Instant, words: Translate, speaker: Speaker): string {
  const sentence = <Item extends { readonly at: Instant }>(
    kind: 'states' | 'marks' | 'cuts',
    items: readonly Item[],
    say: (item: Item) => string,
  ): readonly string[] => {
    const list = items
      .slice(-mostSpoken)
      .map((item) => words('story.lane.at', { ms: String(inMs(item.at)), what: say(item) }))
      .join(' ');
    return list === ''
      ? []
      : [words('story.lane.list', { kind, earlier: Math.max(0, items.length - mostSpoken), list })];
  };
  const { name, lane, marks, next } = drawn;
  const states = statesOf(lane)
    .filter(({ at }) => at < now)
    // Every process begins as not started, so that is only news while it lasts.
    .filter(({ place }, i, all) => place.life !== 'off' || i === all.length - 1);
  const reached = marks.filter(({ at }) => at <= now).sort((a, b) => a.at - b.at);
  const cuts = cutChanges(drawn).filter(({ at }) => at < now);
  return [
    words('story.lane.name', { name }),
    ...sentence('states', states, ({ place }) => stateText(place, words)),
    ...sentence('marks', reached, (mark) => markText(mark, words, speaker)),
    ...sentence('cuts', cuts, ({ isCut }) => words('story.lane.cut', { isCut, name: next?.name ?? '' })),
  ].join(' ');
}

/** The spans at which the look or the words of a lane change. Most changes of a card change neither. */
const statesOf = oncePer(({ spans }: Lane): readonly Span[] =>
  [...slice(spans)]
    .filter(({ at }, i, all) => all[i + 1]?.at !== at)
    .filter(({ place }, i, all) => i === 0 || keyOf(place) !== keyOf(all[i - 1]?.place ?? place)),
);

/** A live run gets new lanes as it grows, but keeps their places. */
const keyOf = oncePer((place: Place): string =>
  isDown(place) ? place.life : JSON.stringify([place.life, shownRole(place), place.onLane]),
);

/** Some roles look the same on a lane. */
function shownRole(place: Place): Place['role'] {
  const { role, era } = place;
  if (role === 'locked' || role === 'leads' || role === 'proposes' || role === 'stale') return role;
  if (era === 'vacant') return 'looking';
  return era === 'none' || role === 'plain' ? 'plain' : 'follows';
}

function stateText(place: Place, words: Translate): string {
  const { life, onLane } = place;
  if (isDown(place)) return words(life === 'off' ? 'story.stage.off' : 'story.stage.dead');
  const role = shownRole(place);
  // Words on a lane say its state. A number does not, and needs another form to be understood.
  const needsRole = onLane === undefined || (onLane.quoteId !== undefined && role !== 'plain');
  return [
    ...(life === 'paused' ? [words('story.stage.paused')] : []),
    ...(needsRole ? [words('story.lane.role', { role })] : []),
    ...(onLane ? [words(onLane.quoteId ?? onLane.id, onLane.values)] : []),
  ].reduce((all, next) => words('story.stage.kept', { all, next }));
}

function markText({ token: { form, label, era, final } }: Mark, words: Translate, speaker: Speaker): string {
  if (form === 'vote') return words('story.lane.vote', { label });
  // The label of a decision says it all.
  if (typeof era !== 'number') return label;
  return `${label} (${keyName(words, speaker, final ? 'key.committed' : 'key.open')})`;
}

function cutChanges({ lane, cuts, next }: DrawnLane): readonly { readonly at: Instant; readonly isCut: boolean }[] {
  return [...slice(cuts)]
    .map(({ at, pairs }) => ({ at, isCut: pairs.some(([a, b]) => a === lane.id && b === next?.id) }))
    .filter(({ isCut }, i, all) => isCut !== (all[i - 1]?.isCut ?? false));
}
