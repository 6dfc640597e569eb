import type { JSX } from 'react';
import { isDown, isToken, type Place, type Token } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { asShortMark, longLabel } from '../../engine/story/ballot-text';
import { textWidth } from '../../engine/text/text-width';
import { leastHandheldText } from '../layout/geometry';
import { entryKey } from './arrivals';
import { entryOf, namedCells } from './card-disk';
import type { CardProps } from './card-props';
import { dialOf, isUpright, memoryOf, wordsRoomOf } from './dial';
import { type CardToken, firstFitting, type Line } from './line-of-parts';
import { checkMark, crossMark, crown, Pieces, padlock, pauseBars, Sign } from './pieces';
import { middleOf } from './row';

type Parts = Place['stance'];

/** In a lower card, the letters of a vote between two other rows would be too small. */
const threeRowHeight = 88;

/** The words in the upper half of a card: the role, and what the process does or waits for. */
export const Memory = (props: CardProps): JSX.Element =>
  isUpright(props) ? <BelowName {...props} /> : <BesideName {...props} />;

function BesideName(props: CardProps): JSX.Element {
  const { row, sizes, place, face, before, cause, words } = props;
  const dial = dialOf(props);
  const { left, room } = wordsRoomOf(props);
  const font = Math.min(sizes.words, room / 4.3);
  const sign = signOf(props);
  const withEra = titleWithEra(props, room - (sign === null ? 0 : font * 0.85), font);
  const era = place.kept === null && face.era && withEra === null && !cause ? [face.era] : [];
  const height = memoryOf(props).bottom - row.top;
  const [marks, all] = [marksOf(props), linesOf(props)];
  const hasDetail = marks[0]?.detail !== undefined;
  // Above other news, a vote keeps its own row if the card is high enough.
  const hasNews = cause ? marks.length > 0 : hasDetail && !all.find(({ length }) => length > 0)?.some(isToken);
  const hasVoteRow = hasNews && era.length === 0 && height >= threeRowHeight;
  const count = 2 + era.length + Number(hasVoteRow);
  const pitch = Math.min(sizes.words * 1.38, (height - 6 * (count - 1)) / count);
  const size = {
    font: Math.min(font * 0.93, pitch * 0.85, withEra?.font ?? font),
    mark: Math.min(sizes.ballot, pitch),
  };
  const bold = { ...size, font: Math.min(font, pitch * 0.85), isBold: true };
  const role = face.title === null ? [] : [face.title];
  const readable = { ...size, smallestFont: Math.min(13, size.font) };
  const fitting = (lines: readonly Parts[]): Line | null =>
    firstFitting(
      lines.flatMap((parts) => withDetail(parts, words)),
      cause ? null : before,
      room,
      hasDetail ? readable : size,
      words,
    );
  const vote = hasVoteRow ? fitting(all.filter((parts) => parts.some(isToken))) : null;
  // A line of words leaves the marks to the title. If that has no room for them, they matter more than those words.
  const short = { ...bold, mark: size.mark * 0.85, smallestFont: bold.font * (cause ? 0.85 : 0.75) };
  const marked =
    (hasNews ? firstFitting([[...role, ...marks.map(asShortMark)]], null, room, short, words) : null) ??
    (cause ? null : firstFitting([[...role, ...marks]], null, room, bold, words));
  const line =
    cause ??
    fitting(
      vote
        ? all.slice(
            0,
            all.findIndex((parts) => parts.some(isToken)),
          )
        : all.filter((parts) => marks.length === 0 || marked !== null || parts.some(isToken)),
    );
  const hasMarks = (vote ?? line)?.pieces.some(({ type }) => type === 'mark');
  // Above a cause, the vote matters more than the role, which the colour also tells.
  const withMarks = hasMarks ? null : (marked ?? (cause && fitting([marks])));
  const title = withEra ?? withMarks ?? firstFitting([role], null, room, bold, words);
  const rows = [title, vote, line, firstFitting([era], null, room, size, words)].filter((each) => each !== null);
  const first = dial.y - (pitch * (rows.length - 1)) / 2;
  const signSize = Math.min(bold.font * 1.1, room - (rows[0]?.width ?? 0) - 4);
  return (
    <>
      <Rows rows={rows} xOf={() => left} y={first} pitch={pitch} />
      {sign !== null && signSize > 10 && (
        <Sign d={sign} x={left + (rows[0]?.width ?? 0) + signSize * 0.8} y={first} size={signSize} />
      )}
      {title === null && <RoleAbove {...props} />}
    </>
  );
}

/** The role, and its term in lighter letters. Null if the two have no room. */
function titleWithEra(
  { face: { title, era, hasEraInTitle }, sizes, words }: CardProps,
  room: number,
  font: number,
): Line | null {
  if (!hasEraInTitle || title === null || era === undefined) return null;
  const line = firstFitting(
    [[title, era]],
    null,
    room,
    { font, mark: 0, isBold: true, smallestFont: Math.max(13, sizes.words - 6) },
    words,
  );
  return line && { ...line, pieces: line.pieces.map((piece, i) => ({ ...piece, isLight: i > 0 })) };
}

/** The forms of a line with the detail of its vote, the longest first. */
function withDetail(parts: Parts, words: Translate): readonly Parts[] {
  const vote = parts.find(isToken);
  if (vote?.detail === undefined) return [parts];
  const long = { ...vote, label: longLabel(vote, words) };
  return [parts.map((part) => (part === vote ? long : part)), [long], [asShortMark(vote)], [vote]];
}

/** The same for an upright card. */
const shortMarks = (tokens: readonly Token[]): readonly Parts[] =>
  tokens[0]?.detail ? [[asShortMark(tokens[0])], tokens] : [tokens];

/** On a phone and in a large group: the role and a second row, or the one that matters more. */
function BelowName(props: CardProps): JSX.Element {
  const { box, place, face, cause, words } = props;
  const { x, y, radius } = dialOf(props);
  const { top, bottom } = memoryOf(props);
  const causePitch = cause ? Math.max(cause.font, cause.condensedBelow ?? 0) * 1.1 : 0;
  const height = bottom - y - radius - 2 - causePitch;
  const { room } = wordsRoomOf(props);
  const lines = linesOf(props);
  const tokens = lines.map((parts) => parts.filter(isToken));
  // The narrowest cards have only the colour of a mark.
  const marks =
    box.width < 24 ? tokens.map((all) => all.map((token) => ({ ...token, label: '' }))) : tokens.flatMap(shortMarks);
  const { smallestFont } = props.row;
  // A mark in half the height would have smaller letters than that.
  const hasTwoRows = height >= 28 && smallestFont === undefined;
  const size = {
    font: Math.min(14.5, hasTwoRows ? height * 0.45 : height),
    mark: Math.min(height - 2, room, 29),
    smallestFont,
    condensedBelow: props.row.isHandheld ? leastHandheldText : 0,
  };
  const titles = [face.title, place.life === 'up' ? place.called : null].map((title) =>
    title === null ? [] : [title],
  );
  const role = firstFitting(titles, null, room, { ...size, isBold: true }, words);
  const mark = firstFitting(
    size.mark < (cause ? (smallestFont ?? 0) * 1.4 : 0) ? [] : marks,
    null,
    room,
    role && hasTwoRows ? { ...size, mark: height * 0.585, smallestFont: 13 } : size,
    words,
  );
  const said = firstFitting(place.kept === null && face.era ? [[face.era]] : lines, null, room, size, words);
  // The padlock already tells the role. So a mark that is too wide stays, without its plate.
  const labels = marksOf(props).map(({ label }) => [{ id: 'story.plain', values: { text: label } }]);
  const bare = place.role === 'locked' && !face.look ? firstFitting(labels, null, room, size, words) : null;
  const rows = (hasTwoRows ? [role, mark ?? (cause ? null : said) ?? bare] : [mark ?? bare ?? role ?? said]).filter(
    (each) => each !== null,
  );
  // A mark is higher than a word, so the role makes room for it.
  const lift = rows.length > 1 && mark !== null ? 2.5 : 0;
  const pitch = height / Math.max(1, rows.length);
  // The name of a dead process has no ring. Its word moves up, and leaves room for "Restart".
  const first = y + radius + (isDown(place) && !smallestFont ? -1 : pitch / 2 - 1 - lift);
  const sign = signOf(props);
  const corner = Math.min(20, Math.max(10, box.width / 2 - radius));
  return (
    <>
      <Rows rows={rows} xOf={({ width }) => x - width / 2} y={first} pitch={pitch + lift} />
      {cause && <Pieces line={cause} x={x - cause.width / 2} y={bottom - 3 - causePitch / 2} />}
      {sign !== null &&
        (rows.length === 0 && !cause ? (
          <Sign d={sign} x={x} y={y + radius + height / 2} size={Math.min(24, room, height)} />
        ) : (
          <Sign d={sign} x={box.x + box.width - corner / 2 - 3} y={top + corner / 2 + 3} size={corner} />
        ))}
      {rows[0] !== role && props.row.form !== 'column' && <RoleAbove {...props} />}
    </>
  );
}

interface RowsProps {
  readonly rows: readonly Line[];
  readonly xOf: (line: Line) => number;
  /** The middle of the first row. */
  readonly y: number;
  readonly pitch: number;
}

const Rows = ({ rows, xOf, y, pitch }: RowsProps): JSX.Element[] =>
  // biome-ignore lint/suspicious/noArrayIndexKey: a row is known by its position
  rows.map((line, i) => <Pieces key={i} line={line} x={xOf(line)} y={y + i * pitch} />);

/** The sign of an outcome says the same as its mark. */
const marksOf = ({ place, face }: CardProps): readonly Token[] =>
  isDown(place) || face.look === 'committed' || face.look === 'aborted' ? [] : place.stance.filter(isToken);

/** What the line below the role can say, the best first. An entry stands here until the disk has it. */
function linesOf(props: CardProps): readonly Parts[] {
  const { place, face } = props;
  const unsaved = [namedCells(props), place.cells].flatMap((cells): readonly Parts[] => {
    const entries = cells
      .filter(({ where }) => where === 'memory')
      .map((cell): CardToken => ({ ...entryOf(cell), wave: '', entryKey: entryKey(cell) }));
    return entries.length === 0 ? [] : [[{ id: 'story.stage.saving', values: {} }, ...entries], entries];
  });
  const own = face.lines ?? [place.stance];
  const marks = marksOf(props);
  return [...unsaved, unsaved.at(-1)?.slice(-1) ?? [], ...own, marks, marks.slice(0, 1), own.at(-1)?.slice(0, 1) ?? []];
}

function signOf({ place: { life, role }, face: { look } }: CardProps): string | null {
  if (life !== 'up') return life === 'paused' ? pauseBars : null;
  if (look === 'committed') return checkMark;
  if (look === 'aborted') return crossMark;
  return role === 'leads' ? crown : role === 'locked' ? padlock : null;
}

/** A stale leader and the members of a separate group differ from the others. So a card without room for their role has it above. */
function RoleAbove({ box, row, sizes, place, words }: CardProps): JSX.Element | null {
  if ((place.group === '' && place.role !== 'stale') || place.called === null) return null;
  const role = words(place.called);
  const size = Math.min(sizes.kept * 0.85, (box.width + 4) / textWidth(role, 1));
  return (
    <text className="card-kept" x={middleOf(box)} y={row.top - sizes.kept * 0.6} fontSize={size} textAnchor="middle">
      {role}
    </text>
  );
}
