import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { canvases, type SheetProps } from '../../../../../ui/panels/sheet';
import { colours, looks } from '../../../../../ui/views/inside/colours';
import { Label, More, Panel, SheetFrame } from '../../../../../ui/views/inside/parts';
import type { ZooKeeper } from '../../../model/state';
import { ballotBoxes, isOpen } from './ballot-boxes';
import { BoxColumn } from './box-column';
import { type Grid, gridOf } from './grid';
import { type Wording, wordingOf } from './wording';

interface PartProps {
  readonly grid: Grid;
  readonly words: Wording;
}

/** The ballot boxes of all servers, side by side. */
export function VotesSheet(props: SheetProps<ZooKeeper>): JSX.Element {
  const t = useWords();
  const words = wordingOf(t, props.world);
  const boxes = ballotBoxes(props);
  const grid = gridOf(boxes, props.chosen, props);
  const { columns, rows, isNarrow } = grid;
  const hasVotes = boxes.some(isOpen);
  const summaries = columns.hidden.map((box) =>
    words.say('description', { name: words.name(box.id), parts: words.verdict(box) }),
  );
  return (
    <SheetFrame
      canvas={props}
      heading={hasVotes ? words.say('heading', { isNarrow }) : t('zookeeper.sheet.votes')}
      source="FastLeaderElection: recvset"
      description={[...columns.shown.map(words.describe), ...summaries].join(' ')}
    >
      {rows.shown.map((voter, row) => (
        <Label
          key={voter}
          x={0}
          y={grid.middleOf(row)}
          text={words.say('from', { name: words.name(voter) })}
          room={grid.leftOf(0) - 4}
          colour={colours.dim}
        />
      ))}
      <More x={0} y={grid.middleOf(rows.shown.length)} count={rows.hidden.length} />
      {columns.shown.map((box, column) => (
        <g key={box.id} transform={`translate(${grid.leftOf(column)} 0)`}>
          {isOpen(box) ? (
            <BoxColumn box={box} grid={grid} words={words} />
          ) : (
            <NoBox grid={grid} title={words.name(box.id)} text={words.say(box.status, { isNarrow })} />
          )}
        </g>
      ))}
      {columns.hidden.length > 0 && (
        <g transform={`translate(${grid.leftOf(columns.shown.length)} 0)`}>
          <NoBox grid={grid} title={`+${columns.hidden.length}`} text={words.say('moreBoxes', { isNarrow })} />
        </g>
      )}
      {isNarrow && hasVotes && <Legend grid={grid} words={words} />}
    </SheetFrame>
  );
}

function NoBox({
  grid,
  title,
  text,
}: {
  readonly grid: Grid;
  readonly title: string;
  readonly text: string;
}): JSX.Element {
  const { columnWidth: width, top, bottom } = grid;
  const line = { x: width / 2, anchor: 'middle', room: width - 2, colour: colours.dim } as const;
  return (
    <>
      <Panel x={0} y={top} width={width} height={bottom - top} look={looks.absent} radius={10} />
      <Label {...line} y={top + 15} text={title} isBold />
      <Label {...line} y={(top + bottom) / 2} text={text} />
    </>
  );
}

/** Narrow columns have only names and numbers. This says what they mean, and spells out the newest ballot. */
function Legend({ grid, words }: PartProps): JSX.Element {
  const { top, rowsBottom, bottom } = grid;
  const boxes = grid.columns.shown.filter(isOpen);
  const lines = { box: top + 15, round: top + 35, candidate: rowsBottom + 12, count: rowsBottom + 34 };
  const [news] = boxes.flatMap((box) =>
    box.slots
      .toSorted((a, b) => Number(a.voter === box.id) - Number(b.voter === box.id))
      .flatMap(({ voter, ballot, isNew }) => (ballot && isNew ? words.ballot(box, voter, ballot) : [])),
  );
  const [need = null, ...otherNeeds] = new Set(boxes.map((box) => box.need));
  const hint = need !== null && otherNeeds.length === 0 ? words.say('need', { need }) : words.say('tick');
  const hasCut = boxes.some(({ slots }) => slots.some(({ isCut }) => isCut));
  const room = canvases.narrow.width;
  return (
    <>
      {Object.entries(lines).map(([key, y]) => (
        <Label key={key} x={0} y={y} text={words.say(`legend.${key}`)} colour={colours.dim} />
      ))}
      <Label x={0} y={bottom + 15} text={hint} colour={colours.dim} />
      {hasCut && <Label x={room} y={bottom + 15} text={`× ${words.say('cut')}`} anchor="end" colour={colours.bad} />}
      {news && <Label x={0} y={bottom + 35} text={`${news.name} ${news.sentence}`} room={room} isBold />}
    </>
  );
}
