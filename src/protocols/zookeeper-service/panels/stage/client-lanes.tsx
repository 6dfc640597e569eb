import { type JSX, useMemo } from 'react';
import { useWords } from '../../../../i18n/use-words';
import { isToken } from '../../../../kernel/story';
import type { Trace } from '../../../../kernel/trace';
import { slice } from '../../../../kernel/vector';
import { currentTrace } from '../../../../player/selectors';
import { usePlayer } from '../../../../player/use-player';
import { textWidth } from '../../../../views/story/text-width';
import { roundedBar, short } from '../../../../views/story/time/lanes';
import type { LanesProps } from '../../../../views/story/time/past-time';
import { laneTop } from '../../../../views/story/time/time-layout';
import { instantUnder, positionOf } from '../../../../views/story/time/time-scale';
import type { Service } from '../../model/state';
import { type Countdown, countdownsIn } from './countdowns';

/** What each client believes, and above it how long its session would last without another sign of life. */
export function ClientLanes(props: LanesProps): JSX.Element {
  const trace = usePlayer(currentTrace) as Trace<Service>;
  const countdowns = useMemo(() => countdownsIn(trace), [trace]);
  const t = useWords();
  const { layout } = props;
  const labelSize = layout.type.duration * 0.85;
  return (
    <>
      <pattern id="service-stale" width={7} height={7} patternUnits="userSpaceOnUse" patternTransform="rotate(40)">
        <rect width={7} height={7} fill="var(--paper)" />
        <rect width={2} height={7} fill="var(--hair)" />
      </pattern>
      {props.telling.lanes.map((lane, i) =>
        trace.setup.processes[i]?.kind === 'client' ? (
          <g key={lane.id}>
            <path className="service-teeth" d={teeth(countdowns.get(lane.id) ?? [], i, props)} />
            {laneTop(layout, i) - laneTop(layout, i - 1) - layout.bar > 1.4 * labelSize && (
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
        const x = left + ((right - left) * i) / count;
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
  const size = Math.min(16, layout.bar * 0.78);
  const changes = [...slice(lane.spans)]
    .map(({ at, place: { stance } }) => {
      const [part] = stance;
      const said = part === undefined || isToken(part) ? null : part;
      // Only what a client holds names a lock.
      const isStale = said?.id.endsWith('.believes') === true;
      return { at, text: said === null ? '' : t(said), isStale, isHeld: !isStale && said?.values.lock !== undefined };
    })
    .filter(({ text }, i, all) => text !== all[i - 1]?.text);
  return (
    <>
      {changes.map(({ at, text, isHeld, isStale }, i) => {
        const next = changes[i + 1];
        const from = Math.max(layout.left, positionOf(scale, at));
        const to = next === undefined ? layout.right : Math.min(layout.right, positionOf(scale, next.at));
        if (text === '' || to - from < 2) return null;
        return (
          <g key={`${at} ${text}`} className={isHeld ? 'service-held' : 'service-stance'}>
            {(isHeld || isStale) && <path d={roundedBar(from, top, to - from - 1, layout.bar)} />}
            {size >= 10 && textWidth(text, size, true) + size < to - from && (
              <text x={short(from + size / 2)} y={short(top + layout.bar / 2 + size * 0.35)} fontSize={size}>
                {text}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}
