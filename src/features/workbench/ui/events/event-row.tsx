import { type JSX, memo } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { messageOf } from '../../../../engine/kernel/step-event';
import type { Step } from '../../../../engine/kernel/trace';
import { at, lowerBound } from '../../../../engine/kernel/vector';
import { currentTrace } from '../../../../engine/runs/selectors';
import { fieldsOfMessage } from '../../../../engine/story/message-fields';
import type { Flight, Telling } from '../../../../engine/story/telling';
import { toldRun } from '../../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { timeText } from '../../../../ui/panels/time-text';
import { TokenSign } from '../../../../ui/panels/token-sign';
import { paintOf } from '../../../../ui/stage/era-colour';
import { eraClass } from '../../../../ui/stage/mark';
import { stepDeed, stepPlace, stepTitle } from './step-words';
import { useSummaries } from './use-summaries';

interface EventRowProps {
  readonly row: number;
  readonly count: number;
  readonly height: number;
  readonly step: Step<ProtocolTypes>;
  /** In characters, for the longest time of the run. */
  readonly timeWidth: number;
  /** Negative before the playhead, and positive after it. */
  readonly side: number;
  readonly isCursor: boolean;
}

/** When, where, what a message carried, and what it did. Bold if that changed a card or a tally. */
export const EventRow = memo(function EventRow(props: EventRowProps): JSX.Element {
  const { row, count, height, step, timeWidth, side, isCursor } = props;
  const isNow = side === 0;
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const { portrait } = entry;
  const { setup, milestones } = useThrottledPlayer(currentTrace);
  const flight = useThrottledPlayer((state) => flightAt(toldRun(state).telling.flights, step));
  const summary = useSummaries()(step);
  const token = flight?.tokens[0];
  const deed = stepDeed(step, summary, { milestones, t, portrait });
  const message = messageOf(step);
  const fields = message === null ? [] : fieldsOfMessage(entry, message, setup);
  const classes = [
    'event',
    token === undefined ? '' : eraClass(paintOf(token)),
    isNow ? 'is-now' : '',
    side > 0 ? 'is-ahead' : deed.isNews || flight?.changed === true ? 'is-news' : '',
  ];
  return (
    <div
      id={`event-row-${row}`}
      className={classes.join(' ')}
      role="option"
      tabIndex={-1}
      style={{ height }}
      title={[stepTitle(summary, t, portrait), ...fields.map(({ name, value }) => `${name} ${value}`)].join('\n')}
      data-row={row}
      data-step={step.index}
      aria-posinset={row + 1}
      aria-setsize={count}
      aria-selected={isCursor}
      aria-current={isNow ? 'step' : undefined}
    >
      <span style={{ width: `${timeWidth}ch` }}>{timeText(step.at)}</span>
      <span>{stepPlace(summary, setup)}</span>
      {token === undefined ? <span /> : <TokenSign token={token} />}
      <span>{deed.text}</span>
    </div>
  );
});

/** No two steps share an instant. */
function flightAt(flights: Telling['flights'], step: Step<ProtocolTypes>): Flight | null {
  const flight = at(
    flights,
    lowerBound(flights, (each) => each.at >= step.at),
  );
  return flight?.at === step.at ? flight : null;
}
