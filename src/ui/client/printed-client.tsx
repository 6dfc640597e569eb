import { type JSX, use } from 'react';
import type { ProtocolEntry } from '../../engine/contract/entry';
import type { Instant } from '../../engine/kernel/ids';
import type { AnyTrace } from '../../engine/runs/any-trace';
import type { Telling } from '../../engine/story/telling';
import { type ClientDesign, clientDesigns } from '../layout/client-designs';
import { IsAsking } from '../stage/ring';
import type { Row } from '../stage/row';
import { ClientDrawing } from './client-drawing';
import { clientFacts } from './client-facts';

/** A laptop's client without Write, enlarged to match a projector's cards. */
const design: ClientDesign = { ...clientDesigns.laptop, write: 0 };
const zoom = 1.2;

export const printedClientSize = {
  width: zoom * 520,
  height: Math.round(zoom * design.height) + 8,
};

interface PrintedClientProps {
  readonly past: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly telling: Telling;
  readonly row: Row;
  readonly left: number;
  readonly now: Instant;
}

/** The client below a row of cards. Its size never depends on the instant, because an animation needs that. */
export function PrintedClient({ past, entry, telling, row, left, now }: PrintedClientProps): JSX.Element {
  const facts = clientFacts(past, entry, telling, { isAsking: use(IsAsking), hasCards: true });
  const box = {
    left: left / zoom,
    top: row.bottom / zoom + 3,
    width: printedClientSize.width / zoom,
    height: design.height,
  };
  return (
    <g transform={`scale(${zoom})`}>
      <ClientDrawing facts={facts} design={design} box={box} row={row} rowZoom={1 / zoom} now={now} />
    </g>
  );
}
