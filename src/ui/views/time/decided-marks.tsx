import type { JSX } from 'react';
import { inMs } from '../../../engine/findings/in-ms';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { textWidth } from '../../../engine/text/text-width';
import { decisionIn } from '../../../state/page/checking';
import { usePage } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { short } from './lanes';
import type { LanesProps } from './past-time';
import { laneTop, type TimeLayout } from './time-layout';
import { positionOf } from './time-scale';

/** The knob of the playhead fits between two texts. */
const gap = 12;

/** Where the outcome was decided, and where the first process knew it. Each mark appears when the playhead reaches it. */
export function DecidedMarks({ scale, layout, telling }: LanesProps): JSX.Element | null {
  const t = useWords();
  const last = usePage(({ decision, where }) => (where.pair === null ? decision : null));
  const trace = usePlayer(currentTrace);
  const decided = usePlayer((state) => decisionIn(state, last));
  const reached = usePlayer(({ step }) =>
    decided?.type === 'decided' ? [decided.step, decided.known].filter((each) => each <= step).length : 0,
  );
  if (decided?.type !== 'decided' || reached === 0) return null;
  const { step, known, by, outcome } = decided;
  const { top, bar, pitch } = layout;
  const [x = 0, knownX = 0] = [step, known].map((each) => short(positionOf(scale, instantOf(trace, each))));
  const size = layout.type.duration;
  const ms = inMs(instantOf(trace, known) - instantOf(trace, step));
  const texts = [
    t('check.mark.decided', { outcome }),
    ms === 0 ? '' : t('check.mark.later', { ms }),
    t('check.mark.known', { name: nameIn(trace, by) }),
  ].map((text, i) => (i === 0 || reached === 2 ? text : ''));
  const spans = spansOf(
    texts.map((text, i) => textWidth(text, size, i === 0)),
    [x, knownX],
    layout,
  );
  const isUnderText = (at: number): boolean => spans.some(([start, end]) => at > start && at < end);
  // The larger texts of a projector would touch the names of the periods.
  const y = Math.min(top + size, layout.firstLane - 1.65 * size);
  // Then they stand above the time line, on a tab of its colour.
  const edges = spans.filter((_, i) => texts[i]).flat();
  const left = Math.min(...edges) - gap;
  const tab = { x: left, y: y - size, width: Math.max(...edges) + gap - left, height: top - y + size };
  // A line leaves out the lanes and the names of the periods, so that it crosses no text.
  const gaps = telling.lanes.map((_, i) => `${short(laneTop(layout, i) + bar + 3)}v${short((pitch - bar) / 2 + 3)}`);
  const line = (at: number): string =>
    [...(isUnderText(at) ? [] : [`${y - size + 2}v${size + 3}`]), `${layout.firstLane - 7}v5`, ...gaps.slice(0, -1)]
      .map((part) => `M${at} ${part}`)
      .join('');
  return (
    <g className="decided-marks" fontSize={size} data-testid="decided-marks">
      {y < top + size && <rect {...tab} fill="var(--ground)" />}
      <path stroke="var(--ink)" strokeWidth={2.4} d={line(x)} />
      {reached === 2 && <path stroke="var(--ink)" strokeWidth={1.2} d={line(knownX)} />}
      {spans.map(
        ([start, end], i) =>
          texts[i] && (
            <text
              key={texts[i]}
              x={end <= knownX ? end : start}
              textAnchor={end <= knownX ? 'end' : 'start'}
              y={y}
              fontWeight={i === 0 ? 700 : undefined}
            >
              {texts[i]}
            </text>
          ),
      )}
    </g>
  );
}

type Span = readonly [start: number, end: number];

/**
 * Where the outcome, the delay and the name of the process stand. The playhead stops at the second mark, so no text crosses it. The
 * name is after it and the others are before it, as far as they have room.
 */
export function spansOf(
  [outcome = 0, delay = 0, name = 0]: readonly number[],
  [decided, known]: Span,
  { right }: Pick<TimeLayout, 'right'>,
): readonly Span[] {
  const before = (end: number, width: number): Span => [end - width, end];
  const after = (start: number, width: number): Span => [start, start + width];
  const third = known + gap + name <= right ? after(known + gap, name) : before(known - gap, name);
  const second = before(Math.min(known - gap, third[0] - gap / 2), delay);
  const first = before(Math.min(decided, delay > 0 ? second[0] : third[0]) - gap, outcome);
  if (first[0] >= 0) return [first, second, third];
  const start = Math.min((name > 0 ? known : decided) + gap, right - outcome - delay - name - 2 * gap);
  return [after(start, outcome), after(start + outcome + gap, delay), after(start + outcome + delay + 1.5 * gap, name)];
}
