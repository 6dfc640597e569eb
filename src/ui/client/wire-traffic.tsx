import { select } from 'd3-selection';
import { type JSX, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Receipt } from '../../engine/contract/receipt';
import { useWords } from '../../engine/i18n/use-words';
import { currentTrace } from '../../engine/runs/selectors';
import { cutTo, textWidth } from '../../engine/text/text-width';
import { isMoving } from '../../state/player/playback/is-moving';
import type { Motion } from '../../state/player/playback/playback';
import { usePlayer } from '../../state/player/use-player';
import { translateTo } from '../stage/ways';
import { Label } from './receipt-marks';
import { type Trip, tripsSince } from './trips';

/** In the time of the screen. In the run, a trip takes no time. */
const tripMs = 700;
/** A fast run must not pile them up. */
const mostTrips = 2;
const none: readonly Trip[] = [];

interface WireTrafficProps {
  readonly receipts: readonly Receipt[];
  readonly font: number;
}

/** Requests and answers on the wire of its `<svg>`, one after the other. */
export function WireTraffic({ receipts, font }: WireTrafficProps): JSX.Element | null {
  const t = useWords();
  const step = usePlayer((state) => state.step);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const isRunning = usePlayer(isMoving);
  const seeks = usePlayer((state) => state.seeks);
  const animate = usePlayer((state) => state.animate);
  const seen = useRef({ step, setup, seeks });
  const [[trip], setTrips] = useState(none);
  useEffect(() => {
    const before = seen.current;
    seen.current = { step, setup, seeks };
    if (setup !== before.setup || seeks !== before.seeks || step < before.step) return setTrips(none);
    // A jump skips the trips.
    const fresh = isRunning || step === before.step + 1 ? tripsSince(before.step, receipts) : none;
    if (fresh.length > 0) setTrips((trips) => [...trips, ...fresh].slice(-mostTrips));
  }, [step, setup, seeks, isRunning, receipts]);
  const pill = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (trip === undefined || pill.current === null) return undefined;
    const move = motionOf(pill.current, trip, () => setTrips((trips) => trips.slice(1)));
    return move(0) ? animate(move) : undefined;
  }, [trip, animate]);
  if (trip === undefined) return null;
  const text = cutTo(t(trip.label), 9 * font, font, true);
  const [width, height] = [textWidth(text, font, true) + 1.4 * font, 1.4 * font];
  return (
    <g ref={pill} className="client-trip" data-testid="trip">
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} fill="var(--ink)" />
      <Label text={text} y={0} font={font} fill="var(--paper)" textAnchor="middle" isBold />
    </g>
  );
}

/** The pill fades in and out during this share of its trip. */
const fadingShare = 0.1;
/** It stays this far inside the page, even where the wire is nearer to the edge. */
const edgeGap = 2;

/** Moves the pill along the wire, and calls `arrive` at its end. */
function motionOf(pill: SVGGElement, { isAnswer }: Trip, arrive: () => void): Motion {
  const wire = select(pill.ownerSVGElement).select<SVGPathElement>('.client-wire').node();
  const reach = pill.getBBox().width / 2 + edgeGap;
  const pageWidth = pill.ownerSVGElement?.viewBox.baseVal.width ?? 0;
  let share = 0;
  return (elapsedMs) => {
    share += elapsedMs / tripMs;
    if (share >= 1 || !wire?.isConnected) {
      arrive();
      return false;
    }
    const { x, y } = wire.getPointAtLength((isAnswer ? 1 - share : share) * wire.getTotalLength());
    select(pill)
      .attr('transform', translateTo({ x: Math.max(reach, Math.min(x, pageWidth - reach)), y }))
      .attr('opacity', Math.min(1, share / fadingShare, (1 - share) / fadingShare));
    return true;
  };
}
