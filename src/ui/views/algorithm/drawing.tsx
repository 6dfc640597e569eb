import type { JSX } from 'react';
import { textWidth } from '../../../engine/text/text-width';
import type { Box } from '../../layout/box';
import { type Cell, cellPadding, cellWidth } from './frames';
import { isCode, type Layout, type PlacedRow } from './layout';
import type { Sheet } from './sheet';
import './algorithm.css';

const baseline = (middle: number, size: number): number => middle + 0.34 * size;

function shortened(text: string, size: number, room: number, isBold: boolean): string {
  if (textWidth(text, size, isBold) <= room + 1) return text;
  const kept = [...text].slice(0, (4 * room) / size);
  while (kept.length > 0 && textWidth(`${kept.join('')}…`, size, isBold) > room) kept.pop();
  return `${kept.join('')}…`;
}

/** All but the code: the event, the card with its head, and the variables. */
export function Surroundings({ sheet, layout }: { readonly sheet: Sheet; readonly layout: Layout }): JSX.Element {
  const { card, cells, size, smallest, title, source } = layout;
  return (
    <g textRendering="geometricPrecision">
      <rect className="algorithm-card" x={card.left} y={card.top} width={card.width} height={card.height} rx={12} />
      <Label smallest={smallest} text={sheet.title} box={title} size={size} isBold />
      <Label
        smallest={smallest}
        text={sheet.source}
        box={source}
        size={0.9 * size}
        isAtEnd={source.top === title.top}
      />
      {cells.map((cell) => (
        <TableCell key={`${cell.left} ${cell.top}`} cell={cell} size={size} smallest={smallest} />
      ))}
    </g>
  );
}

interface LabelProps {
  readonly text: string;
  readonly box: Box;
  readonly size: number;
  readonly smallest: number;
  readonly isBold?: boolean;
  readonly isAtEnd?: boolean;
}

function Label({ text, box, size, smallest, isBold = false, isAtEnd = false }: LabelProps): JSX.Element | null {
  if (text === '' || box.width <= 0) return null;
  const own = Math.max(smallest, Math.min(size, box.width / textWidth(text, 1, isBold)));
  return (
    <text
      className={isBold ? 'algorithm-strong' : 'algorithm-quiet'}
      x={box.left + (isAtEnd ? box.width : 0)}
      y={baseline(box.top + box.height / 2, own)}
      fontSize={own}
      textAnchor={isAtEnd ? 'end' : 'start'}
    >
      {shortened(text, own, box.width, isBold)}
    </text>
  );
}

function TableCell({ cell, size, smallest }: { readonly cell: Cell } & Pick<Layout, 'size' | 'smallest'>): JSX.Element {
  const { left, top, width, height, name, value, isLit, isTitle } = cell;
  const box = { left: left + cellPadding, top, width: width - 2 * cellPadding, height };
  const own = Math.max(smallest, Math.min(size, 0.75 * height, box.width / cellWidth(cell, 1)));
  const taken = textWidth(`${name} `, own);
  return (
    <g className="algorithm-field" data-lit={isLit || undefined}>
      {isLit && <rect className="algorithm-light" x={left} y={top + 1} width={width} height={height - 2} rx={6} />}
      <Label smallest={smallest} text={name} box={box} size={own} isBold={isTitle} />
      <Label
        smallest={smallest}
        text={value}
        box={{ ...box, left: box.left + taken, width: box.width - taken }}
        size={own}
        isBold
        isAtEnd
      />
    </g>
  );
}

/** A row of the code, in the coordinates of the window. */
export function CodeRow({ row, layout }: { readonly row: PlacedRow; readonly layout: Layout }): JSX.Element {
  const { codeSize, padding, window } = layout;
  const { look, top, height, texts, value, valueAt } = row;
  return (
    <g className="algorithm-row" data-look={look} fontSize={codeSize} textRendering="geometricPrecision">
      {look === 'lit' && (
        <rect
          className="algorithm-light"
          x={padding / 2}
          y={top + 1}
          width={window.width - padding}
          height={height - 2}
          rx={6}
        />
      )}
      {texts.map(({ x, y, pieces }) => (
        <text key={y} className={isCode(row) ? 'algorithm-code' : undefined} x={x} y={baseline(y, codeSize)}>
          {pieces.map(({ text, isStruck }) =>
            isStruck ? (
              <tspan key={text} className="algorithm-struck" textDecoration="line-through">
                {text}
              </tspan>
            ) : (
              text
            ),
          )}
        </text>
      ))}
      <text className={look === 'lit' ? 'algorithm-strong' : undefined} x={valueAt.x} y={baseline(valueAt.y, codeSize)}>
        {shortened(value, codeSize, window.width - padding - valueAt.x, true)}
      </text>
    </g>
  );
}
