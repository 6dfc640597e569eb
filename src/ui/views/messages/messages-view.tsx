import { type CSSProperties, type JSX, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { sizes } from '../../../engine/messages/scene-types';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePlayer } from '../../../state/player/use-player';
import { Button, Check } from '../../controls';
import type { ViewProps } from '../../layout/box';
import { type Room, useRoom } from '../../layout/use-room';
import { useStoryMeasures } from '../../layout/use-story';
import { keepFocus } from '../fill-button';
import { useLeastText } from '../use-least-text';
import { changeLaneChoice, useLaneChoice } from './lane-choice';
import { LiveDiagram } from './live-diagram';
import { StretchDiagram, useFittedStretch } from './stretch-diagram';
import { useArrowStops, useMessageLayout } from './use-message-layout';
import './messages.css';

/** In the units of the page. */
const usualText = { laptop: 15, other: 13 };

/** A lane for each process, and a labelled arrow for each message. */
export function MessagesView({ box, isFull = false, stretch }: ViewProps): JSX.Element {
  const t = useWords();
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame);
  const textSize = Math.max(useLeastText(box), usualText[useStoryMeasures().kind === 'laptop' ? 'laptop' : 'other']);
  const laidOut = useMessageLayout();
  useArrowStops(isFull ? laidOut?.layout : undefined);
  const fitted = useFittedStretch(laidOut, stretch, room);
  return (
    <div
      ref={frame}
      className="messages"
      style={{ '--messages-text': textSize } as CSSProperties}
      data-testid="messages"
    >
      <Choices />
      {laidOut === null && <p className="messages-reading">{t('messages.reading')}</p>}
      {fitted && <StretchDiagram {...fitted} />}
      {!fitted && laidOut && room && <LiveDiagram {...laidOut} {...inDiagramUnits(room)} />}
    </div>
  );
}

function inDiagramUnits({ width, height, textSize }: Room): Readonly<Record<'width' | 'height' | 'zoom', number>> {
  const zoom = textSize / sizes.fontSize;
  return { width: width / zoom, height: height / zoom, zoom };
}

/** The switch for everything, and a button for each hidden lane. */
function Choices(): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const { hidden, showsAll } = useLaneChoice(setup);
  return (
    <div className="messages-choices">
      <Check
        checked={showsAll}
        data-testid="all-messages"
        onChange={() => changeLaneChoice(setup, { showsAll: !showsAll })}
      >
        {t('messages.all')}
      </Check>
      {setup.processes
        .filter(({ id }) => hidden.includes(id))
        .map(({ id, name }) => (
          <Button
            key={id}
            kind="quiet"
            aria-label={t('messages.show', { name })}
            title={t('messages.show', { name })}
            onMouseDown={keepFocus}
            onClick={() => changeLaneChoice(setup, { hidden: hidden.filter((each) => each !== id) })}
          >
            {`+ ${name}`}
          </Button>
        ))}
    </div>
  );
}
