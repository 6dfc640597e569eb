import type { JSX } from 'react';
import type { Tone } from '../../engine/experiments/chart-data';
import { unreachable } from '../../engine/kernel/assert';

interface DotMarkProps {
  readonly tone: Tone | 'published';
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

const short = (length: number): number => Math.round(10 * length) / 10;

/** Each tone has its own shape, so nothing depends on colour. The two fatal ones are taller. */
export function DotMark({ tone, ...place }: DotMarkProps): JSX.Element {
  const [x, y, r] = [short(place.x), short(place.y), short(place.radius)];
  switch (tone) {
    case 'plain':
      return <circle cx={x} cy={y} r={r} fill="var(--e1)" fillOpacity={0.6} />;
    case 'neutral':
      return <circle cx={x} cy={y} r={0.85 * r} fill="none" stroke="var(--ink-dim)" strokeWidth={0.4 * r} />;
    case 'good':
      return <rect x={x - 0.85 * r} y={y - 0.85 * r} width={1.7 * r} height={1.7 * r} fill="var(--e2)" />;
    case 'blocked':
      return <rect x={x - 0.6 * r} y={y - 2.2 * r} width={1.2 * r} height={4.4 * r} fill="var(--vote-ink)" />;
    case 'broken':
      return (
        <path
          d={`M${x - r} ${y - 2 * r}l${2 * r} ${4 * r}m0 ${-4 * r}l${-2 * r} ${4 * r}`}
          stroke="var(--bad)"
          strokeWidth={0.6 * r}
        />
      );
    case 'published':
      return (
        <path
          d={`M${x} ${y - 1.4 * r}l${1.7 * r} ${2.8 * r}h${-3.4 * r}z`}
          fill="var(--vote)"
          stroke="var(--vote-ink)"
        />
      );
    default:
      return unreachable(tone);
  }
}
