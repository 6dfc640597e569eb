import type { JSX } from 'react';
import type { Instant } from '../../engine/kernel/ids';
import type { Box } from '../layout/box';
import type { ClientDesign } from '../layout/client-designs';
import { middleOf, type Row } from '../stage/row';
import { type Point, translateTo } from '../stage/ways';
import { ClientCard } from './client-card';
import type { ClientFacts, WireEnd } from './client-facts';
import { LastCalls } from './last-calls';
import { placeTear } from './place-tear';

interface ClientDrawingProps {
  readonly facts: ClientFacts;
  readonly design: ClientDesign;
  readonly box: Box;
  readonly row: Row;
  /** How much larger the units of the row are than those of the box. */
  readonly rowZoom?: number;
  readonly now: Instant;
  /** A button takes the place of the name. */
  readonly hasChooser?: boolean;
}

/** Closer to the cards, the sign of a torn wire would touch them. */
const leastTornWire = 14;

/** The client and its wire at one instant, without anything to click. */
export function ClientDrawing({
  facts,
  design,
  box,
  row,
  rowZoom = 1,
  now,
  hasChooser = false,
}: ClientDrawingProps): JSX.Element {
  const { receipts, server, lastServer, isInRow } = facts;
  const cards = row.boxes.map((card) => ({ ...card, x: card.x * rowZoom, width: card.width * rowZoom }));
  const foot = row.bottom * rowZoom;
  const plug = box.left + 1.5 * design.font;
  // On a projector, the last calls are higher than the room for a wire.
  const drop = isInRow ? Math.max(0, design.font - design.line.top) : 0;
  const heard = receipts.at(-1)?.heard;
  const isOpen = heard === 'waiting' || (heard === 'noAnswer' && lastServer?.isDown === true);
  const middleOfCard = (id: WireEnd['id'] | undefined): number | null => {
    const card = cards.find((each) => each.id === id);
    return card === undefined ? null : middleOf(card);
  };
  const wireTo = ({ id, isDown, isShort }: WireEnd, hasNewest: boolean): JSX.Element | null => {
    const x = middleOfCard(id);
    if (x === null) return null;
    return (
      <ClientWire
        from={{
          x: Math.abs(x - plug) < 1.5 * design.font ? x : plug,
          y: box.top + design.line.top + 0.3 * design.font,
        }}
        to={{ x, y: isShort ? row.foot * rowZoom : foot }}
        level={box.top + design.wire}
        isDown={isDown}
        hasNewest={hasNewest}
        isTorn={design.wire > leastTornWire && hasNewest && isDown && heard === 'noAnswer'}
        liveX={lastServer === null ? null : middleOfCard(server?.id)}
      />
    );
  };
  return (
    <g fill="var(--ink)">
      {lastServer && (
        <g className={isOpen ? undefined : 'client-wire-past'} opacity="0.55">
          {wireTo(lastServer, true)}
        </g>
      )}
      {server && wireTo(server, lastServer === null)}
      <g transform={`translate(${box.left} ${box.top + drop})`}>
        <ClientCard
          facts={facts}
          design={design}
          width={box.width}
          now={now}
          hasName={!hasChooser && (!isInRow || design.write > 0)}
        />
      </g>
      {isInRow && <LastCalls receipts={receipts} cards={cards} top={foot} design={design} />}
    </g>
  );
}

interface ClientWireProps {
  readonly from: Point;
  readonly to: Point;
  /** The height at which it runs across. */
  readonly level: number;
  readonly isDown: boolean;
  /** The newest request and its answer travel along it. */
  readonly hasNewest: boolean;
  /** The server has died before it could answer. Only a high line has room for that sign. */
  readonly isTorn: boolean;
  /** Where a second wire ends. The two run together as far as they can. */
  readonly liveX: number | null;
}

/** No partition cuts it. */
function ClientWire({ from, to, level, isDown, hasNewest, isTorn, liveX }: ClientWireProps): JSX.Element {
  const [distance, side] = [Math.abs(to.x - from.x), Math.sign(to.x - from.x)];
  const r = Math.min(14, distance / 2, from.y - level, level - to.y);
  const tear = isTorn ? placeTear({ from, to, level }, liveX) : null;
  return (
    <>
      <path
        className={hasNewest ? 'client-wire' : undefined}
        d={`M${from.x} ${from.y}V${level + r}q0 ${-r} ${side * r} ${-r}H${to.x - side * r}q${side * r} 0 ${side * r} ${-r}V${to.y}`}
        fill="none"
        stroke={isDown ? 'var(--ink-3)' : 'var(--ink-dim)'}
        strokeWidth="1.6"
        strokeDasharray={isDown ? '4 5' : undefined}
      />
      {tear !== null && (
        <g transform={`${translateTo(tear)} rotate(${tear.isUpright ? 90 : 0})`}>
          <path d="M-11 0h22" stroke="var(--paper)" strokeWidth="4" />
          <path d="M-9 -6l-4 12m26-12l-4 12" stroke="var(--bad)" strokeWidth="2.6" strokeLinecap="round" />
        </g>
      )}
    </>
  );
}
