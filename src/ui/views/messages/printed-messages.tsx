import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Annotator } from '../../../engine/kernel/annotator';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { exchangeOf } from '../../../engine/messages/exchange';
import { firstStepOf } from '../../../engine/messages/first-step';
import { layOut, xOfStep } from '../../../engine/messages/layout';
import { rowsOf } from '../../../engine/messages/rows';
import { sceneOf } from '../../../engine/messages/scene';
import { stepAt } from '../../../engine/runs/timeline';
import type { PrintedView, PrintedViewProps, PrintRequest } from '../../layout/printed-view';
import { laneChoiceOf, shownLanes } from './lane-choice';
import { MessageRow, namesWidth } from './message-row';
import { fitLanes, followingLeft, headHeight, leastPitch, topOf } from './viewport';

interface PrintedMessagesProps extends PrintedViewProps {
  readonly annotator: Annotator<ProtocolTypes> | undefined;
}

export async function loadPrinted({ entry }: PrintRequest): Promise<PrintedView> {
  const annotator = await entry.annotator?.();
  return (props) => <PrintedMessages {...props} annotator={annotator} />;
}

const usualZoom = 1.25;

/** What leads up to an instant. Paper cannot scroll, so many lanes make it smaller. */
function PrintedMessages({ trace, entry, annotator, since, now, width, height }: PrintedMessagesProps): JSX.Element {
  const t = useWords();
  const { families } = entry.portrait;
  const choice = laneChoiceOf(trace.setup);
  const options = { lanes: shownLanes(trace.setup, choice), showsAll: choice.showsAll, t };
  const exchange = exchangeOf(trace, entry.portrait, annotator);
  const layout = layOut(exchange, options);
  const zoom = Math.min(usualZoom, height / (headHeight + leastPitch * options.lanes.length));
  const inSight = width / zoom - namesWidth(trace.setup.processes);
  const step = stepAt(trace, now);
  const left = followingLeft(xOfStep(layout, step), inSight);
  const from = firstStepOf(exchange, stepAt(trace, since ?? now) + 1, step);
  const rows =
    since !== undefined && xOfStep(layout, from - 1) < left
      ? rowsOf(exchange, options, { from, to: step, width: inSight })
      : null;
  if (rows !== null)
    return (
      <>
        {rows.map((row, i) => (
          <svg
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows keep their order
            key={i}
            role="presentation"
            viewBox={`0 0 ${namesWidth(row.lanes) + Math.max(inSight, row.right)} ${row.height}`}
            data-testid="messages"
          >
            <MessageRow scene={row} families={families} />
          </svg>
        ))}
      </>
    );
  const { pitch, boxHeight } = fitLanes(options.lanes.length, height / zoom - headHeight);
  const scene = sceneOf(layout, { left, right: left + inSight, playhead: step, lanePitch: pitch, boxHeight });
  return (
    <svg
      role="presentation"
      viewBox={`0 ${Math.min(0, topOf(scene, pitch) - headHeight)} ${width / zoom} ${Math.max(scene.height, height / zoom)}`}
      data-testid="messages"
    >
      <MessageRow scene={scene} families={families} boxHeight={boxHeight} />
    </svg>
  );
}
