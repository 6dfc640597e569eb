import type { JSX } from 'react';
import type { Sentence } from '../../../engine/kernel/describe';
import { isToken, type Place, type Token } from '../../../engine/kernel/story';
import { textWidth } from '../text-width';
import { type CardProps, isVeryWide } from './card-props';
import { type Line, lineOf } from './line-of-parts';
import { columnMark, fitsColumn, Mark } from './mark';
import { At, crown, Pieces, padlock, pauseBars, Sign } from './pieces';
import { middleOf } from './row';

type MemoryProps = CardProps & { readonly top: number };

/** The upper half of a card: the name, the role, and what the process would lose in a crash. */
export function Memory(props: MemoryProps): JSX.Element {
  switch (props.row.form) {
    case 'column':
      return <ColumnMemory {...props} />;
    case 'stacked':
      return <StackedMemory {...props} />;
    default:
      return <WideMemory {...props} />;
  }
}

interface Status {
  readonly word: Sentence | null;
  readonly sign: string | null;
  /** The other words and marks of the process. */
  readonly rest: readonly (Sentence | Token)[];
}

/** What stands next to the name. A leader and a locked participant also have a sign. */
export function statusOf({ life, role, called, stance }: Place): Status {
  if (life === 'off') return { word: { id: 'story.stage.off', values: {} }, sign: null, rest: [] };
  if (life === 'down') return { word: { id: 'story.stage.dead', values: {} }, sign: null, rest: [] };
  if (life === 'paused') return { word: { id: 'story.stage.paused', values: {} }, sign: pauseBars, rest: stance };
  const sign = role === 'leads' ? crown : role === 'locked' ? padlock : null;
  if (called !== null) return { word: called, sign, rest: stance };
  const [first, ...rest] = stance;
  return sign === null || first === undefined || isToken(first)
    ? { word: null, sign, rest: stance }
    : { word: first, sign, rest };
}

function WideMemory({ box, row, sizes, name, place, before, words, top }: MemoryProps): JSX.Element {
  const { word, sign, rest } = statusOf(place);
  // An entry that is being written needs the lower part of this half.
  const isWriting = place.cells.some(({ where }) => where === 'memory');
  const hasTwoLines = row.line - row.top > 70 && !isWriting;
  const [left, right] = [box.x + sizes.pad + 2, box.x + box.width - sizes.pad - 2];
  const baseline = top + sizes.name * 1.2;
  const middle = baseline - sizes.name * 0.33;
  const size = { font: sizes.words, mark: sizes.ballot };
  const end = sign === null ? right : right - sizes.words - 9;
  const afterName = left + textWidth(name, sizes.name) + 12;
  const room = end - afterName;
  const lay = (parts: readonly (Sentence | Token)[], within: number, was: string | null = before): Line =>
    lineOf(parts, was, within, size, words);
  const status = lay(word === null ? [] : [word], room, null);
  // On one line, "S2 follows S5" stands apart from "Follower".
  const ownRoom = hasTwoLines ? right - left + 6 : word === null ? 0 : room - status.width - sizes.words;
  const own = lay(rest, ownRoom);
  // Without room for both, a mark says more than the status.
  const isCrowded = !hasTwoLines && own.pieces.length === 0;
  const marks = lay(
    isCrowded ? rest.filter((part) => word === null || isToken(part)) : [],
    room,
    isCrowded ? before : null,
  );
  const beside = marks.pieces.length === 0 ? status : marks;
  // In a low card, the entry stands where the words are, unless it can move aside.
  const isCovered = isWriting && (row.form === 'narrow' || (row.line - row.top < 60 && !isVeryWide(box, sizes)));
  return (
    <>
      <text className="card-name" x={left} y={baseline.toFixed(1)} fontSize={sizes.name}>
        {name}
      </text>
      {!isCovered && <Pieces line={beside} x={end - beside.width} y={middle} />}
      {(status.pieces.length === 0 || word !== place.called) && <RoleAbove {...{ box, sizes, place, words, top }} />}
      {sign !== null && <Sign d={sign} x={right - sizes.words / 2} y={middle} size={sizes.words * 1.08} />}
      <Pieces line={own} x={hasTwoLines ? left : afterName} y={hasTwoLines ? row.line - sizes.ballot * 0.74 : middle} />
    </>
  );
}

/** A stale leader and the members of a separate group differ from the others. So a card without room for their role has it above. */
function RoleAbove({
  box,
  sizes,
  place,
  words,
  top,
}: Omit<MemoryProps, 'row' | 'name' | 'before'>): JSX.Element | null {
  if ((place.group === '' && place.role !== 'stale') || place.called === null) return null;
  const role = words(place.called.id, place.called.values);
  const size = Math.min(sizes.kept * 0.85, (box.width + 4) / textWidth(role, 1));
  return (
    <text className="card-kept" x={middleOf(box)} y={top - sizes.kept * 0.6} fontSize={size} textAnchor="middle">
      {role}
    </text>
  );
}

/** On a phone: one mark, sign or word below the name. */
function StackedMemory({ box, row, sizes, name, place, words, top }: MemoryProps): JSX.Element {
  const status = statusOf(place);
  // A leader that has lost its quorum also has a crown, but its card is hatched. A proposer never had one.
  const { word, sign, rest } = place.role === 'stale' && !place.group ? { ...status, sign: crown } : status;
  const [x, y] = [middleOf(box), row.line - sizes.ballot * 0.69];
  const size = { font: sizes.words, mark: sign === padlock ? 20 : Math.min(sizes.ballot, box.width - 4) };
  const marks = rest.filter(isToken).slice(0, 1);
  const said = word === null ? rest.slice(0, 1) : [word];
  const line = lineOf(marks.length === 0 ? said : marks, null, box.width - 4, size, words);
  const isWriting = place.cells.some(({ where }) => where === 'memory');
  const isWide = box.width > 100;
  const corner = isWide ? 24 : 14;
  // Whether a locked participant has PreCommit, or is blocked, decides what it may do.
  const hasLine = !isWriting && (sign === null || ((sign === padlock || isWide) && line.pieces.length > 0));
  return (
    <>
      <text className="card-name" x={x} y={top + sizes.name * 1.27} fontSize={sizes.name} textAnchor="middle">
        {name}
      </text>
      {(line.pieces.length === 0 || marks.length > 0) && <RoleAbove {...{ box, sizes, place, words, top }} />}
      {/* Without its crown, the real leader would look less important than a stale one. On the narrowest cards, a padlock would cover the name. */}
      {sign !== null && !(hasLine && box.width < 50) && (
        <Sign
          d={sign}
          {...(isWriting || hasLine
            ? { x: box.x + box.width - corner + 4, y: top + corner - 3, size: corner }
            : { x, y, size: 24 })}
        />
      )}
      {hasLine && <Pieces line={line} x={x - line.width / 2} y={y} />}
    </>
  );
}

/** In a large group: the number of the process, and its vote, or at least the colour of that. */
function ColumnMemory({ box, row, sizes, name, place, top }: MemoryProps): JSX.Element {
  // Processes of different kinds have the same numbers, so the letter stays while it has room.
  const number = box.width > 2 * sizes.name ? name : name.replace(/^\D+(?=\d)/, '');
  const size = Math.min(sizes.name * 0.7, (box.width * 0.85) / textWidth(number, 1));
  const ballot = place.life === 'up' ? place.stance.find(isToken) : undefined;
  return (
    <>
      <text className="card-name" x={middleOf(box)} y={top + 8 + size * 0.8} fontSize={size} textAnchor="middle">
        {number}
      </text>
      {ballot !== undefined && (
        <At x={middleOf(box)} y={row.line - 16}>
          <Mark
            {...ballot}
            {...(fitsColumn(ballot, box)
              ? { height: columnMark }
              : { label: '', height: Math.min(16, box.width * 0.6) })}
          />
        </At>
      )}
    </>
  );
}
