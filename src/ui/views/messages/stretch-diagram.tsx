import { type JSX, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { isMoving } from '../../../state/player/playback/is-moving';
import { usePlayer } from '../../../state/player/use-player';
import { useStoryMeasures } from '../../layout/use-story';
import { DiagramWindow } from './diagram-window';
import type { DiagramProps } from './live-diagram';
import { rowsOfStretch, type Stretch, zoomToFit } from './stop-window';
import { useDiagram } from './use-message-layout';
import { useTopEdge } from './use-top-edge';

/** A window on the rows of a stretch. It fills from its top as the stretch plays. */
export function StretchDiagram(props: DiagramProps & { readonly stretch: Stretch }): JSX.Element {
  const { exchange, layout, stretch } = props;
  const t = useWords();
  const { step, diagram, current, lit } = useDiagram(layout);
  const rows = useMemo(
    () => rowsOfStretch(exchange, layout, stretch, props.height),
    [exchange, layout, stretch, props.height],
  );
  const pixels = props.height * props.zoom;
  const zoom = zoomToFit(rows, pixels, props.zoom, useStoryMeasures().kind === 'projector');
  const height = Math.max(sizes.rowHeight, pixels / zoom - sizes.namesHeight);
  const sight = { rows: { top: rows.top, bottom: diagram.height }, current, height };
  const edge = useTopEdge(sight, step, usePlayer(isMoving), rows);
  return (
    <DiagramWindow
      trace={exchange.trace}
      {...{ diagram, sight, edge, step, lit, zoom }}
      aria-label={t('story.view.messages')}
      data-testid="message-rows"
    >
      {props.buttons}
    </DiagramWindow>
  );
}
