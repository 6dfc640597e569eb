import { interpolateNumber } from 'd3-interpolate';
import { type JSX, useMemo } from 'react';
import { isToken, type Place } from '../../../../engine/contract/story';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Trace } from '../../../../engine/kernel/trace';
import { emptyVector } from '../../../../engine/kernel/vector';
import { currentTrace } from '../../../../engine/runs/selectors';
import { textWidth } from '../../../../engine/text/text-width';
import { usePlayer } from '../../../../state/player/use-player';
import { LaneWords, partsOf } from '../../../../ui/views/time/lane-words';
import { roundedBar, short } from '../../../../ui/views/time/lanes';
import type { LanesProps } from '../../../../ui/views/time/past-time';
import { laneTop } from '../../../../ui/views/time/time-layout';
import { instantUnder, positionOf } from '../../../../ui/views/time/time-scale';
import type { Service } from '../../model/state';
import { type Countdown, countdownsIn } from './countdowns';

/** What each client believes, and above it how long its session would last without another sign of life. */
export function ClientLanes(props: LanesProps): JSX.Element {
  const trace = usePlayer(currentTrace) as Trace<Service>;
  const countdowns = useMemo(() => countdownsIn(trace), [trace]);
  const t = useWords();
  const { layout } = props;
  const labelSize = layout.type.duration;
  const isClient = (i: number): boolean => trace.setup.processes[i]?.kind === 'client';
  const serverLanes = props.telling.lanes.map(
    (lane, i): Lane => (isClient(i) ? { ...lane, spans: emptyVector() } : lane),
  );
  return (
    <>
      <LaneWords {...props} telling={{ ...props.telling, lanes: serverLanes }} />
      {props.telling.lanes.map((lane, i) =>
        isClient(i) ? (
          <g key={lane.id}>
            <path className="service-teeth" d={teeth(countdowns.get(lane.id) ?? [], i, props)} />
            {laneTop(layout, i) - laneTop(layout, i - 1) - layout.bar > 1.2 * labelSize && (
              <text className="service-note" x={layout.names[0]?.x} y={laneTop(layout, i) - 5} fontSize={labelSize}>
                {t('zookeeper.service.stage.session')}
              </text>
            )}
            <Stances {...props} lane={lane} top={laneTop(layout, i)} />
          </g>
        ) : null,
      )}
    </>
  );
}

/** The scale of time is not even, so a slope has a point at each such distance. */
const stride = 24;

function teeth(countdowns: readonly Countdown[], lane: number, { scale, layout }: LanesProps): string {
  const longest = countdowns.reduce((most, { from, end }) => Math.max(most, end - from), 1);
  const foot = laneTop(layout, lane) - 1;
  const height = Math.min(1.5 * layout.bar, foot - laneTop(layout, lane - 1) - layout.bar - 4);
  return countdowns
    .map(({ from, to, end }) => {
      const [left, right] = [
        Math.max(layout.left, positionOf(scale, from)),
        Math.min(layout.right, positionOf(scale, to)),
      ];
      if (right <= left) return '';
      const count = Math.ceil((right - left) / stride);
      const slope = Array.from({ length: count + 1 }, (_, i) => {
        const x = interpolateNumber(left, right)(i / count);
        const now = Math.min(to, Math.max(from, instantUnder(scale, x)));
        return `L${short(x)} ${short(foot - (height * (end - now)) / longest)}`;
      });
      return `M${short(left)} ${short(foot)}${slope.join('')}V${short(foot)}`;
    })
    .join('');
}

type Lane = LanesProps['telling']['lanes'][number];

function Stances({ lane, top, scale, layout }: LanesProps & { lane: Lane; top: number }): JSX.Element {
  const t = useWords();
  const size = Math.min(Math.max(16, layout.type.duration), layout.bar * 0.78);
  const sayingOf = ({ stance: [part] }: Place): string => (part === undefined || isToken(part) ? '' : t(part));
  return (
    <>
      {partsOf(lane, sayingOf, scale, layout).map(({ from, to, text, role }) =>
        text === '' || to - from < 2 ? null : (
          <g key={from} className={role === 'holds' ? 'service-held' : 'service-stance'}>
            {role !== 'plain' && <path d={roundedBar(from, top, to - from - 1, layout.bar)} />}
            {size >= 10 && textWidth(text, size, true) + size < to - from && (
              <text x={short(from + size / 2)} y={short(top + layout.bar / 2 + size * 0.35)} fontSize={size}>
                {text}
              </text>
            )}
          </g>
        ),
      )}
    </>
  );
}
