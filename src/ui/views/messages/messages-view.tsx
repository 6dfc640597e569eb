import { type CSSProperties, type JSX, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { chooseLanes, sharedLaneAt, usualChoice } from '../../../engine/messages/choose-lanes';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { stepAt } from '../../../engine/runs/timeline';
import { useThrottledPlayer } from '../../../state/player/use-player';
import type { ViewProps } from '../../layout/box';
import { type Room, useRoom } from '../../layout/use-room';
import { useStoryMeasures } from '../../layout/use-story';
import { useLeastText } from '../use-least-text';
import { Choices, choicesWidth, HideButtons, type Offer, useChoicesHeight } from './choices';
import { columnsIn, placeAmongNames, scrollBar } from './columns';
import { useLaneChoice } from './lane-choice';
import { LiveDiagram } from './live-diagram';
import { NameButtons } from './name-buttons';
import { StretchDiagram } from './stretch-diagram';
import { useCardPlaces } from './use-card-places';
import { useArrowStops, useExchange, useMessageLayout } from './use-message-layout';
import './messages.css';

/** A stop has few rows, so beside a text it can be enlarged. */
const zoomOfStop = 1.3;

/** A sequence diagram: a column for each process, and a row for each message. */
export function MessagesView(props: ViewProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame);
  // After an act, a stop has no stretch, but it stays enlarged.
  const isStop = Boolean(props.stretch ?? props.choosesProcess);
  const usualZoom = useStoryMeasures().kind !== 'phone' && isStop ? zoomOfStop : 1;
  // A whole run has more rows than any screen, so more room shows more of them.
  const leastText = useLeastText(props.box, { grows: isStop });
  const textSize = sizes.fontSize * Math.max(usualZoom, leastText / sizes.smallFontSize);
  return (
    <div
      ref={frame}
      className="messages"
      style={{ '--messages-text': textSize } as CSSProperties}
      data-testid="messages"
    >
      {room && <MessagesInRoom {...props} room={room} />}
    </div>
  );
}

function MessagesInRoom({
  box,
  isFull,
  choosesProcess,
  stretch,
  room,
}: ViewProps & { readonly room: Room }): JSX.Element {
  const t = useWords();
  const zoom = room.textSize / sizes.fontSize;
  const width = room.width / zoom;
  const exchange = useExchange();
  const last = useThrottledPlayer(({ step }) => (stretch ? stepAt(exchange.trace, stretch.to) : step));
  const choice = useLaneChoice(exchange.trace.setup);
  const columns = columnsIn(width, chooseLanes(exchange, last, t, choice), useCardPlaces(box));
  const laidOut = useMessageLayout(exchange, columns, choice.showsAll);
  const isRead = last < laidOut.layout.length;
  useArrowStops(isFull && isRead ? laidOut.layout : undefined);
  const offer: Offer = {
    canShareLane: sharedLaneAt(exchange, last) !== null,
    hiddenLanes: chooseLanes(exchange, last, t, { ...choice, hidden: [] }).filter(({ processes }) =>
      processes.every((id) => choice.hidden.includes(id)),
    ),
  };
  // A stop can shrink, and its names then move.
  const left = stretch || choosesProcess ? null : placeAmongNames(columns, choicesWidth(offer, t));
  const { kind, smallestFont } = useStoryMeasures();
  // Below the stage of a projector or of half of one, a line for the switches would take one of four rows.
  const isTight = (kind === 'projector' || smallestFont !== undefined) && !isFull && choice === usualChoice;
  const choicesHeight = useChoicesHeight();
  const hasOwnLine = left === null && !isTight;
  const height = room.height / zoom - (hasOwnLine ? choicesHeight : 0) - (columns.width > width ? scrollBar : 0);
  const buttons = choosesProcess ? <NameButtons columns={columns} /> : !stretch && <HideButtons columns={columns} />;
  const props = { ...laidOut, width, height, zoom, buttons };
  return (
    <>
      {(left !== null || hasOwnLine) && <Choices {...offer} left={left} />}
      {!isRead && <p className="messages-reading">{t('messages.reading')}</p>}
      {isRead && (stretch ? <StretchDiagram {...props} stretch={stretch} /> : <LiveDiagram {...props} />)}
    </>
  );
}
