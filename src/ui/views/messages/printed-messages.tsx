import type { CSSProperties, JSX } from 'react';
import type { Annotator } from '../../../engine/contract/annotator';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { chooseLanes } from '../../../engine/messages/choose-lanes';
import { draw } from '../../../engine/messages/diagram/draw';
import { drawNames, evenColumns } from '../../../engine/messages/diagram/lanes';
import { diagramAt, layOut } from '../../../engine/messages/diagram/live-layout';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { stagePaints } from '../../../engine/messages/diagram/stage-paints';
import { exchangeOf } from '../../../engine/messages/exchange';
import { stepAt } from '../../../engine/runs/timeline';
import type { PrintedView, PrintedViewProps, PrintRequest } from '../../layout/printed-view';
import { laneChoiceOf } from './lane-choice';
import { Shapes } from './shapes';

interface PrintedMessagesProps extends PrintedViewProps {
  readonly annotator: Annotator<ProtocolTypes> | undefined;
}

export async function loadPrinted({ entry }: PrintRequest): Promise<PrintedView> {
  const annotator = await entry.annotator?.();
  return (props) => <PrintedMessages {...props} annotator={annotator} />;
}

const usualZoom = 1.2;
const onGround = { '--diagram-ground': 'var(--ground)' } as CSSProperties;

/** The last rows before an instant. Paper cannot scroll, so many lanes make it smaller. */
function PrintedMessages({ trace, entry, annotator, now, ...box }: PrintedMessagesProps): JSX.Element {
  const t = useWords();
  const step = stepAt(trace, now);
  const choice = laneChoiceOf(trace.setup);
  const exchange = exchangeOf(trace, entry.portrait, annotator);
  const columns = evenColumns(chooseLanes(exchange, step, t, choice), box.width / usualZoom);
  const diagram = diagramAt(layOut(exchange, { ...columns, showsAll: choice.showsAll, t }), step);
  const { width } = diagram;
  const room = (box.height * width) / box.width - sizes.namesHeight;
  const highest = Math.max(0, diagram.height - room);
  const { behind, rows } = draw(diagram, {
    top: highest,
    bottom: diagram.height,
    paints: stagePaints(trace, entry.story),
  });
  const whole = rows.filter(({ top }) => top >= highest);
  const top = whole[0]?.top ?? highest;
  return (
    <svg
      role="presentation"
      viewBox={`0 0 ${width} ${sizes.namesHeight + room}`}
      style={onGround}
      data-testid="messages"
    >
      <Shapes shapes={drawNames(diagram)} />
      <svg role="presentation" y={sizes.namesHeight} width={width} height={room} viewBox={`0 ${top} ${width} ${room}`}>
        <Shapes shapes={[...behind, ...whole.flatMap(({ shapes }) => shapes)]} />
      </svg>
    </svg>
  );
}
