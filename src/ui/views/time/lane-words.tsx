import type { JSX } from 'react';
import { isDown, isToken, type Place } from '../../../engine/contract/story';
import { useWords } from '../../../engine/i18n/use-words';
import { at, slice } from '../../../engine/kernel/vector';
import type { Lane } from '../../../engine/story/telling';
import { textWidth } from '../../../engine/text/text-width';
import { short } from './lanes';
import { firstRoom } from './locks';
import { isSolid } from './looks';
import { breaksOf, type LanesProps } from './past-time';
import { laneTop, type TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';

interface LaneWordsProps extends LanesProps {
  /** The Workbench has room for what each process does: "votes for S4". */
  readonly isDetailed?: boolean;
}

const smallestType = 9;

/** Writes on each lane where there is room. */
export function LaneWords({
  telling: { lanes },
  marks,
  scale,
  layout,
  isDetailed,
}: LaneWordsProps): JSX.Element | null {
  const t = useWords();
  const size = layout.bar * (isDetailed ? 0.62 : 0.7);
  if (size < smallestType) return null;
  const sayingOf = ({ stance, onLane }: Place): string =>
    (isDetailed ? stance : onLane ? [onLane] : []).map((part) => (isToken(part) ? part.label : t(part))).join(' ');
  const texts = lanes.flatMap((lane, i) =>
    partsOf(lane, sayingOf, scale, layout).map((part) => ({ ...part, lane: i })),
  );
  const breaks = breaksOf(scale, layout.bar);
  return (
    <g fontSize={size} fontWeight={600}>
      {texts.map(({ lane, from, to, text, role }) => {
        const room = textWidth(text, size, true) + size * 0.4;
        const start = text === '' ? undefined : firstRoom({ lane, from, to }, breaks, marks, room, layout.bar);
        if (start === undefined) return null;
        return (
          <text
            key={`${lane} ${from}`}
            className={isSolid({ role }) ? 'time-solid' : undefined}
            x={short(start + size * 0.4)}
            y={short(laneTop(layout, lane) + layout.bar / 2 + size * 0.34)}
          >
            {text}
          </text>
        );
      })}
    </g>
  );
}

interface Part {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly role: Place['role'];
}

/** The visible parts of a lane in which its process says the same. */
export function partsOf(
  { spans }: Lane,
  sayingOf: (place: Place) => string,
  scale: TimeScale,
  { left, right }: TimeLayout,
): readonly Part[] {
  const [, last] = scale.readable;
  const parts: Part[] = [];
  for (const [i, { at: since, place }] of [...slice(spans)].entries()) {
    const until = at(spans, i + 1)?.at ?? Number.POSITIVE_INFINITY;
    // A locked lane has its word from the story.
    if (since > last || isDown(place) || place.role === 'locked') continue;
    const [from, to] = [
      Math.max(left, positionOf(scale, since)),
      Math.min(right, positionOf(scale, Math.min(until, last))),
    ];
    if (to <= left) continue;
    const text = sayingOf(place);
    const before = parts.at(-1);
    const { role } = place;
    if (before?.text === text && before.role === role && before.to >= from) parts[parts.length - 1] = { ...before, to };
    else parts.push({ from, to, text, role });
  }
  return parts;
}
