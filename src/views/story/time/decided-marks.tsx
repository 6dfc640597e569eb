import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../i18n/use-words';
import { nameIn } from '../../../kernel/world';
import { decisionIn, lastDecision } from '../../../player/checking';
import { currentTrace } from '../../../player/selectors';
import { instantOf } from '../../../player/timeline';
import { usePlayer, usePlayerStore } from '../../../player/use-player';
import { textWidth } from '../text-width';
import { short } from './lanes';
import type { LanesProps } from './past-time';
import { laneTop } from './time-layout';
import { positionOf } from './time-scale';

/** The knob of the playhead fits between the two texts. */
const gap = 12;

/** Where the outcome was decided, and where the first process knew it. Each mark appears when the playhead reaches it. */
export function DecidedMarks({ scale, layout, telling }: LanesProps): JSX.Element | null {
  const t = useWords();
  const last = useStore(lastDecision);
  const trace = usePlayer(currentTrace);
  const decided = usePlayer((state) => decisionIn(state, last));
  const reached = usePlayer(({ step }) =>
    decided?.type === 'decided' ? [decided.step, decided.known].filter((each) => each <= step).length : 0,
  );
  // The study mode has a player of its own. There, a mark would give the answer away.
  const isAsker = usePlayerStore() === last?.player;
  if (decided?.type !== 'decided' || reached === 0 || !isAsker) return null;
  const { step, known, by, outcome } = decided;
  const { top, left, right, bar, pitch } = layout;
  const [x = 0, knownX = 0] = [step, known].map((each) => short(positionOf(scale, instantOf(trace, each))));
  const size = layout.type.duration;
  const [label, knows] = [t('check.mark.decided', { outcome }), t('check.mark.known', { name: nameIn(trace, by) })];
  // The first text ends at its mark and the second begins at its own, as far as they have room.
  const [width, knowsWidth] = [textWidth(label, size, true), textWidth(knows, size)];
  const latest = right - 12 - knowsWidth;
  const labelEnd = Math.min(x - gap - width < left ? x + gap + width : x - gap, latest - 12);
  // Before its mark, the playhead cannot cover it.
  const before = knownX - gap - knowsWidth;
  const knowsX =
    before > Math.max(x, labelEnd) + gap ? before : Math.max(Math.min(knownX + gap, latest), labelEnd + 12);
  const isUnderText = (at: number): boolean =>
    (at > labelEnd - width && at < labelEnd) || (at > knowsX && at < knowsX + knowsWidth);
  // The larger texts of a projector would touch the names of the periods.
  const y = Math.min(top + size, layout.firstLane - 1.65 * size);
  // A line leaves out the lanes and the names of the periods, so that it crosses no text.
  const gaps = telling.lanes.map((_, i) => `${short(laneTop(layout, i) + bar + 3)}v${short((pitch - bar) / 2 + 3)}`);
  const line = (at: number): string =>
    [...(isUnderText(at) ? [] : [`${top + 2}v${size + 3}`]), `${layout.firstLane - 7}v5`, ...gaps.slice(0, -1)]
      .map((part) => `M${at} ${part}`)
      .join('');
  return (
    <g fontSize={size} data-testid="decided-marks">
      <path stroke="var(--ink)" strokeWidth={2.4} d={line(x)} />
      <text x={labelEnd} y={y} textAnchor="end" fontWeight={700}>
        {label}
      </text>
      {reached === 2 && (
        <>
          <path stroke="var(--ink)" strokeWidth={1.2} d={line(knownX)} />
          <text x={knowsX} y={y}>
            {knows}
          </text>
        </>
      )}
    </g>
  );
}
