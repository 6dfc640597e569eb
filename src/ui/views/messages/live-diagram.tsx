import { type JSX, type KeyboardEvent, type ReactNode, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { causesOf } from '../../../engine/messages/causes';
import type { Target } from '../../../engine/messages/diagram/drawing';
import { nextArrowStep } from '../../../engine/messages/diagram/live-layout';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { isMoving } from '../../../state/player/playback/is-moving';
import { usePlayer } from '../../../state/player/use-player';
import { useKeys } from '../../keys/use-keys';
import { DiagramWindow } from './diagram-window';
import { MessageDetails } from './message-details';
import type { Picked } from './pick';
import { ems } from './use-glide';
import { type LaidOut, useDiagram } from './use-message-layout';
import { useTopEdge } from './use-top-edge';

export interface DiagramProps extends LaidOut {
  /** In the units of the diagram, with the names. One unit has `zoom` pixels. */
  readonly width: number;
  readonly height: number;
  readonly zoom: number;
  /** They lie over the names. */
  readonly buttons: ReactNode;
}

/** The fields of a message lie over the far side of the rows, or in a narrow view below them. */
const details = { width: 210, height: 124, besideFrom: 520 };

/** The diagram up to the playhead. A click or a key chooses a message. */
export function LiveDiagram({ exchange, layout, options, width, height, zoom, buttons }: DiagramProps): JSX.Element {
  const t = useWords();
  const seekStep = usePlayer((state) => state.seekStep);
  const { step, diagram, current, lit } = useDiagram(layout);
  const [picked, setPicked] = useState<Picked | null>(null);
  if (picked !== null && picked.step !== step) setPicked(null);
  const causes = useMemo(() => picked && causesOf(exchange, picked.step), [exchange, picked]);

  const isWide = width >= details.besideFrom;
  const whole = Math.max(sizes.rowHeight, height - sizes.namesHeight);
  const uncovered = isWide ? whole : Math.max(sizes.rowHeight, whole - details.height);
  const sight = { rows: { top: 0, bottom: diagram.height }, current, height: whole };
  const edge = useTopEdge(picked ? { ...sight, height: uncovered } : sight, step, usePlayer(isMoving), options);

  const pick = (wanted: Picked | null): void => {
    if (wanted !== null) seekStep(wanted.step);
    setPicked(wanted);
  };
  const click = (target: Target | null): void => {
    if (target !== null) edge.holdFor(target.step);
    pick(target);
  };
  const press = (event: KeyboardEvent): void => {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
    if (!key.startsWith('Arrow') || altKey || ctrlKey || metaKey || shiftKey) return;
    const isSideways = key === 'ArrowLeft' || key === 'ArrowRight';
    if (isSideways && diagram.width <= width) return;
    event.preventDefault();
    const way = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1;
    if (isSideways) return event.currentTarget.scrollBy((way * width * zoom) / 3, 0);
    const next = nextArrowStep(layout, step, way);
    if (next !== null) pick({ step: next });
  };
  useKeys('menu', picked === null ? {} : { Escape: () => pick(null) });

  const actor = diagram.lanes.find(({ processes }) => processes.some((id) => id === exchange.steps[step]?.process));
  const side = (picked?.x ?? actor?.x ?? 0) > diagram.width / 2 ? 'left' : 'right';
  return (
    <>
      <DiagramWindow
        trace={exchange.trace}
        {...{ diagram, sight, edge, step, zoom }}
        lit={causes ?? lit}
        currentX={diagram.width > width ? actor?.x : undefined}
        pick={click}
        role="application"
        aria-label={t('messages.diagram')}
        data-testid="message-diagram"
        onKeyDown={press}
      >
        {buttons}
      </DiagramWindow>
      <div
        className="messages-aside"
        aria-live="polite"
        style={
          isWide ? { width: ems(details.width), height: ems(whole), [side]: 0 } : { maxHeight: ems(details.height) }
        }
      >
        {picked && <MessageDetails exchange={exchange} picked={picked} close={() => pick(null)} />}
      </div>
    </>
  );
}
