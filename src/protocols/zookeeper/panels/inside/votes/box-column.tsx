import type { JSX } from 'react';
import { colours, eraLooks, type Look, looks } from '../../../../../ui/views/inside/colours';
import { Chip, Label, Panel, Ring } from '../../../../../ui/views/inside/parts';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import type { OpenBox, Slot } from './ballot-boxes';
import type { Grid } from './grid';
import type { Wording } from './wording';

interface ColumnProps {
  readonly box: OpenBox;
  readonly grid: Grid;
  readonly words: Wording;
}

const amber = eraLooks('vacant');
const faded = {
  soft: looks.grey,
  solid: { fill: colours.dim, text: colours.paper },
  outline: { fill: colours.paper, stroke: colours.faint, text: colours.dim },
};
const looksOf = ({ verdict }: OpenBox): Readonly<Record<keyof typeof faded, Look>> =>
  verdict === 'decided' || verdict === 'settled' ? faded : amber;
const hasWon = ({ verdict }: OpenBox): boolean => verdict === 'majority' || verdict === 'decided';

/** A narrower column has no room for remarks and for the squares of its count. */
const roomyWidth = 210;
const fieldNames = { received: 'recvset', outOfElection: 'outofelection' };

/** The box of one server, with its left edge at 0. */
export function BoxColumn(props: ColumnProps): JSX.Element {
  const { box, grid, words } = props;
  const { columnWidth: width, top, rowsTop, rowsBottom, bottom, rows, isNarrow } = grid;
  const inset = isNarrow ? 3 : 6;
  const have = box.supporters.filter((voter) => rows.hidden.includes(voter)).length;
  const more = isNarrow ? `+${have}` : words.say('moreVotes', { have, name: words.name(box.candidate) });
  return (
    <>
      <Panel x={0} y={top} width={width} height={bottom - top} look={looksOf(box).soft} radius={10} />
      <Panel x={inset} y={rowsTop} width={width - 2 * inset} height={rowsBottom - rowsTop} />
      {isNarrow ? <NarrowEnds {...props} /> : <WideEnds {...props} />}
      <Tappable
        x={0}
        y={top}
        width={width}
        height={rowsTop - top}
        name={`FastLeaderElection: ${fieldNames[box.box]}`}
        sentence={words.say(`about.${box.box}`)}
      />
      {rows.shown.map((voter, row) => {
        const slot = box.slots.find((each) => each.voter === voter);
        return slot && <SlotRow key={voter} {...props} slot={slot} y={grid.middleOf(row)} />;
      })}
      {have > 0 && <Label x={width / 2} y={grid.middleOf(rows.shown.length)} text={more} anchor="middle" />}
      <Tappable
        x={0}
        y={rowsBottom}
        width={width}
        height={bottom - rowsBottom}
        name={words.say('description', { name: words.name(box.id), parts: words.verdict(box) })}
        sentence={words.say(`about.${box.verdict}`)}
      />
    </>
  );
}

function WideEnds({ box, grid, words }: ColumnProps): JSX.Element {
  const { columnWidth: width, top, rowsBottom } = grid;
  const name = words.name(box.id);
  const isJoining = box.box === 'outOfElection';
  const place = isJoining ? fieldNames.outOfElection : words.say('round', { round: box.round });
  const hasSquares = width >= roomyWidth && (box.verdict === 'tooFew' || hasWon(box));
  const squares = [...Array(hasSquares ? (box.need ?? 0) : 0).keys()];
  const left = squares.length > 0 ? 24 + 20 * squares.length : 8;
  const y = rowsBottom + 18;
  return (
    <>
      <Label x={10} y={top + 15} text={width < roomyWidth ? name : words.say('box', { name })} isBold />
      <Label
        x={width - 10}
        y={top + 15}
        text={box.status === 'paused' ? words.say('paused') : place}
        anchor="end"
        colour={colours.dim}
      />
      {squares.map((i) => (
        <Panel
          key={i}
          x={12 + 20 * i}
          y={y - 8}
          width={16}
          height={16}
          radius={4}
          look={i < box.supporters.length ? looksOf(box).solid : looks.absent}
        />
      ))}
      {squares.length > 0 && <Panel x={left - 11} y={y - 12} width={2} height={24} radius={0} look={looks.ink} />}
      <Label x={left} y={y} text={words.verdict(box)} room={width - left - 4} isBold={hasWon(box)} />
    </>
  );
}

function NarrowEnds({ box, grid, words }: ColumnProps): JSX.Element {
  const { columnWidth: width, top, rowsBottom } = grid;
  const line = { x: width / 2, anchor: 'middle', room: width } as const;
  const place = box.box === 'outOfElection' ? words.say('joins') : String(box.round);
  const count = box.verdict === 'settled' ? '–' : String(box.supporters.length);
  return (
    <>
      <Label {...line} y={top + 15} text={words.name(box.id)} isBold />
      <Label {...line} y={top + 35} text={box.status === 'paused' ? words.say('paused') : place} colour={colours.dim} />
      <Label {...line} y={rowsBottom + 12} text={words.name(box.candidate)} />
      {hasWon(box) ? (
        <Chip x={2} y={rowsBottom + 23} width={width - 4} text={`${count} ✓`} look={looksOf(box).solid} />
      ) : (
        <Label {...line} y={rowsBottom + 34} text={count} />
      )}
    </>
  );
}

function SlotRow({
  box,
  grid,
  words,
  slot,
  y,
}: ColumnProps & { readonly slot: Slot; readonly y: number }): JSX.Element {
  const { columnWidth: width, rowHeight, isNarrow } = grid;
  const { voter, ballot, isNew, replaced, isCut } = slot;
  const counts = box.supporters.includes(voter);
  const height = Math.min(28, rowHeight - 4);
  const token = { x: isNarrow ? width / 2 - 14 : 12, y: y - height / 2, width: 28, height };
  const area = { x: 3, y: y - rowHeight / 2, width: width - 6, height: rowHeight };
  const remark =
    replaced !== null ? words.name(replaced) : voter === box.id ? words.say('own') : isCut && words.say('cut');
  return (
    <>
      {ballot ? (
        <Chip
          {...token}
          text={words.name(ballot.leader)}
          size={14}
          look={looksOf(box)[counts ? 'solid' : 'outline']}
          isRound
        />
      ) : (
        <Panel {...token} look={looks.absent} radius={height / 2} />
      )}
      {ballot && !isNarrow && (
        <Label
          x={46}
          y={y}
          text={words.fields(ballot)}
          room={width - (width < roomyWidth ? 54 : 92)}
          colour={counts ? colours.ink : colours.dim}
        />
      )}
      {remark && width >= roomyWidth && (
        <Label
          x={width - 12}
          y={y}
          text={remark}
          anchor="end"
          colour={isCut ? colours.bad : colours.dim}
          isStruck={replaced !== null}
        />
      )}
      {isCut && <path d={`M${token.x - 6} ${y - 4}l8 8m0 -8l-8 8`} fill="none" stroke={colours.bad} strokeWidth={2} />}
      {isNew && <Ring {...area} />}
      {ballot && isNarrow && <Tappable {...area} {...words.ballot(box, voter, ballot)} />}
    </>
  );
}
