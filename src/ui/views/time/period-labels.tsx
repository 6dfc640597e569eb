import { select } from 'd3-selection';
import { type JSX, use, useRef } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { at, type Vector } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import type { Period } from '../../../engine/story/telling';
import { durationText } from '../../../engine/text/duration-text';
import { usePlayer } from '../../../state/player/use-player';
import { IsAsking } from '../../stage/ring';
import { short } from './lanes';
import { type PeriodLabel, type PeriodPlaces, pastLabels, periodAt, presentLabel } from './periods';
import type { TimeLayout } from './time-layout';
import type { TimeScale } from './time-scale';
import { usePlayhead } from './use-playhead';

interface PeriodLabelsProps {
  readonly periods: Vector<Period>;
  readonly scale: TimeScale;
  readonly layout: TimeLayout;
}

/** The names of the periods and how long they took. The present one grows with each frame. */
export function PeriodLabels({ periods, scale, layout }: PeriodLabelsProps): JSX.Element | null {
  const t = useWords();
  const now = usePlayer((state) => instantOf(currentTrace(state), state.step));
  const group = useRef<SVGGElement>(null);
  // In a question, they would stand between the cards and the options, and “cannot write” would sound like the answer.
  const isAsking = use(IsAsking);
  const present = at(periods, periodAt(periods, now));
  const places = { scale, layout, words: wordsIn(t) };
  usePlayhead((when) => {
    if (present === undefined) return;
    const { x, lasted } = presentLabel(present, when, places);
    const text = select(group.current).select('.time-present');
    const duration = text.select('.time-lasted');
    // Writing the same value again would cost a layout in each frame.
    if (text.attr('x') !== String(short(x))) text.attr('x', short(x));
    if (duration.text() !== lasted) duration.text(lasted);
  });
  if (present === undefined) return null;
  return (
    <g ref={group} aria-hidden={isAsking || undefined} className="time-periods" fontSize={layout.type.period}>
      {pastLabels(periods, now, places)
        .toSorted((a, b) => a.x - b.x)
        .map((label) => (
          <Label key={label.x} label={label} layout={layout} />
        ))}
      <Label className="time-present" label={presentLabel(present, now, places)} layout={layout} />
    </g>
  );
}

export const wordsIn = (t: Translate): PeriodPlaces['words'] => ({
  nameOf: ({ name }) => t(name.id, name.values),
  lasted: durationText,
  soFar: (microseconds) => t('story.time.soFar', { time: durationText(microseconds) }),
});

interface LabelProps {
  readonly label: PeriodLabel;
  readonly layout: TimeLayout;
  readonly className?: string;
}

export const Label = ({
  label: { x, name, lasted },
  layout: { firstLane, type },
  className,
}: LabelProps): JSX.Element => (
  <text className={className} x={short(x)} y={firstLane - type.period / 2}>
    {name}
    {lasted === null ? null : (
      <tspan className="time-lasted" dx={type.duration * 0.4} fontSize={type.duration}>
        {lasted}
      </tspan>
    )}
  </text>
);
