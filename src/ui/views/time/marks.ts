import { type Cell, isDown, isToken, type Place, type Token } from '../../../engine/contract/story';
import type { Translate } from '../../../engine/i18n/translator';
import type { Instant } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { slice } from '../../../engine/kernel/vector';
import type { Lane } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import type { TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';

/** A vote or a log entry at the instant when it changed. */
export interface Mark {
  readonly at: Instant;
  readonly token: Pick<Token, 'drawn' | 'form' | 'label' | 'era' | 'colour' | 'final'>;
}
export interface PlacedMark extends Mark {
  readonly lane: number;
  readonly x: number;
  readonly width: number;
}

/** Smaller marks could not be read. */
const smallestType = 9;
const space = 3;

/** Places the marks that have room. The page does this for the whole run, so that no mark moves or vanishes later. */
export function placeMarks(
  lanes: readonly Lane[],
  scale: TimeScale,
  layout: TimeLayout,
  words: Translate,
): readonly PlacedMark[] {
  if (layout.type.mark < smallestType) return [];
  const [first, last] = scale.readable;
  const isReadable = ({ at }: Mark): boolean => at >= first && at <= last;
  return lanes.flatMap((lane, i) => {
    const taken: PlacedMark[] = [];
    const crosses = crossesOn(lane, scale, layout);
    const isFree = (x: number, width: number): boolean =>
      ![taken, crosses].some((all) => all.some((other) => touch(other, x, width)));
    for (const { token, ...rest } of mostImportantFirst(marksOf(lane).filter(isReadable))) {
      const mark = { ...rest, token: token.drawn ? { ...token, label: words(token.drawn) } : token };
      const width = markWidth(mark, layout);
      const within = (x: number): number => Math.min(Math.max(x, layout.left + width / 2), layout.right - width / 2);
      const own = within(positionOf(scale, mark.at));
      // An entry moves off the cross of a crash, to the side on which it happened. A vote is left out.
      const cross = mark.token.form === 'vote' ? undefined : crosses.find((each) => touch(each, own, width));
      const x = cross ? within(cross.x + (mark.at < cross.at ? -1 : 1) * ((cross.width + width) / 2 + space + 1)) : own;
      if (isFree(x, width)) taken.push({ ...mark, lane: i, x, width });
    }
    return taken;
  });
}

type Spot = Pick<PlacedMark, 'at' | 'x' | 'width'>;

const touch = (other: Spot, x: number, width: number): boolean =>
  Math.abs(other.x - x) < (other.width + width) / 2 + space;

/** The cross of a crash stands right of its instant. */
function crossesOn({ spans }: Lane, scale: TimeScale, { bar }: TimeLayout): readonly Spot[] {
  const width = 0.75 * bar;
  return [...slice(spans)]
    .filter(({ place }, i, all) => isDown(place) && !isDown(all[i - 1]?.place ?? place))
    .map(({ at }) => ({ at, x: positionOf(scale, at) + width / 2, width }));
}

const mostImportantFirst = (marks: readonly Mark[]): readonly Mark[] =>
  marks.toSorted((a, b) => Number(b.token.final) - Number(a.token.final) || a.at - b.at);

const markWidth = ({ token }: Mark, { type, bar }: TimeLayout): number =>
  token.form === 'vote' ? bar * 1.3 : textWidth(token.label, type.mark) + type.mark * 0.6;

const marksOf = oncePer((lane: Lane): readonly Mark[] => {
  const marks: Mark[] = [];
  let before: Place | null = null;
  for (const { at, place } of slice(lane.spans)) {
    const vote = voteIn(place);
    const last = marks.at(-1);
    // A vote can become the best one, or lose that, while the process keeps it.
    if (last !== undefined && vote !== undefined && vote.label === last.token.label)
      marks[marks.length - 1] = { ...last, token: vote };
    for (const token of changedIn(place, before)) marks.push({ at, token });
    before = place;
  }
  return marks;
});

/**
 * A new vote, a decision, and at a leader a new entry or one that is now committed. Others have the same entries a little
 * later.
 */
function changedIn(place: Place, before: Place | null): readonly Mark['token'][] {
  if (isDown(place) || before === null) return [];
  const vote = voteIn(place);
  if (vote !== undefined && vote.label !== voteIn(before)?.label) return [vote];
  // Of several at once, the newest says most.
  if (place.role === 'leads' || place.role === 'proposes')
    return place.cells
      .filter((cell) => cell.where !== 'missing' && isNews(cell, before))
      .map(tokenOf)
      .toReversed();
  return decisionsIn(place).filter(({ label }) => !decisionsIn(before).some((other) => other.label === label));
}

const decisionsIn = ({ kept }: Place): readonly Token[] => (kept ?? []).filter(isToken).filter(({ final }) => final);

const voteIn = ({ stance }: Place): Token | undefined => stance.filter(isToken).find(({ form }) => form === 'vote');

function isNews({ slot, label, committed }: Cell, { cells, earlier }: Place): boolean {
  const same = cells.find((cell) => cell.slot === slot && cell.label === label);
  return same === undefined ? slot >= earlier : committed && !same.committed;
}

const tokenOf = ({ label, era, colour, committed }: Cell): Mark['token'] => ({
  form: 'entry',
  label,
  era,
  colour,
  final: committed,
});
