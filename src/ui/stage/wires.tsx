import { type JSX, memo } from 'react';
import { type Sky, stopOn } from './flights';
import { eraClass } from './mark';
import type { Row } from './row';
import type { Way } from './ways';
import type { Wire } from './wires-in';

/** An arc from each follower to its leader. */
export const Wires = ({ wires, wayOf, row }: Pick<Sky, 'wires' | 'wayOf' | 'row'>): JSX.Element[] =>
  wires.map(({ follower, leader, era, fault }) => {
    const way = fault === 'follower' ? wayOf(leader, follower) : wayOf(follower, leader);
    return <Arc key={follower} way={way} era={era} fault={fault} row={row} />;
  });

interface ArcProps extends Pick<Wire, 'era' | 'fault'> {
  /** If one end is dead, it leads there. */
  readonly way: Way;
  readonly row: Row;
}

const Arc = memo(function Arc({ way, era, fault, row }: ArcProps): JSX.Element {
  if (fault === null) return <path className={`sky-wire ${eraClass(era)}`} d={way.path(0, 1)} data-wire="whole" />;
  const middle = fault === 'cut' ? way.shareAt(stopOn(way, row, 0).x) : 0.7;
  const half = Math.min(16 / way.length, 0.1);
  const [before, after] = [middle - half, middle + half];
  return (
    <g data-wire={fault}>
      <path className={`sky-wire ${eraClass(era)}`} d={way.path(0, before)} />
      <path className={fault === 'cut' ? `sky-wire ${eraClass(era)}` : 'sky-beyond'} d={way.path(after, 1)} />
      <path className="sky-tear" d={barAcross(way, before) + barAcross(way, after)} />
    </g>
  );
});

/** A short slanted stroke at the torn end of a wire. */
function barAcross(way: Way, share: number): string {
  const [at, next] = [way.at(share), way.at(share + 0.01)];
  const angle = Math.atan2(next.y - at.y, next.x - at.x) + 2;
  const end = (by: number): string =>
    `${(at.x + by * Math.cos(angle)).toFixed(1)} ${(at.y + by * Math.sin(angle)).toFixed(1)}`;
  return `M${end(-6)}L${end(6)}`;
}
