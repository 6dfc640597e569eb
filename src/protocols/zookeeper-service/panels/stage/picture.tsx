import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { isDown, isToken, type Place } from '../../../../engine/kernel/story';
import type { Trace } from '../../../../engine/kernel/trace';
import { nameIn, sidesOf, type World } from '../../../../engine/kernel/world';
import { textWidth } from '../../../../ui/layout/text-width';
import { cardClass, hatching } from '../../../../ui/stage/card';
import { eraClass } from '../../../../ui/stage/mark';
import { padlock, Sign } from '../../../../ui/stage/pieces';
import { RingedName } from '../../../../ui/stage/ring';
import type { Box } from '../../../../ui/stage/row';
import type { PictureProps } from '../../../../ui/stage/scenery';
import type { Sizes } from '../../../../ui/stage/sizes';
import { type Session, sessionOf } from '../../explain/overview';
import { say } from '../../explain/story/say';
import type { Service } from '../../model/state';
import { DirectCalls } from './direct-calls';
import { Fitted, inLines } from './fitted';
import { latestOf } from './latest';
import type { ServiceRow } from './layout';
import { RunningSession, SessionLine } from './session-line';
import { TreeBox } from './tree-box';

/** A narrower tree needs the room for its title. */
const roomForLabel = 560;

export function Picture({ places, sizes, card, trace, rings, now, ...props }: PictureProps): JSX.Element {
  const [world, row] = [props.world as World<Service>, props.row as ServiceRow];
  const t = useWords();
  const { tree, serverTops, serverSize: size } = row;
  const first = Math.min(...row.boxes.flatMap(({ id, x }) => (serverTops.has(id) ? x : [])));
  const label = tree.width > roomForLabel ? t(say('stage.servers')) : '';
  const labelStart = first - 10 - textWidth(label, sizes.kept);
  return (
    <>
      <TreeBox
        {...{ world, row, sizes }}
        isLive={card !== undefined}
        titleEnd={row.form === 'stacked' ? tree.x + tree.width : labelStart - 4}
      />
      <text
        className="service-note"
        fontSize={sizes.kept}
        x={labelStart}
        y={row.top + 14 + size / 2 + sizes.kept * 0.35}
      >
        {label}
      </text>
      {row.boxes.map((box, i) => {
        const [place, name] = [places[i] as Place, nameIn(world, box.id)];
        const y = serverTops.get(box.id);
        return (
          <g key={box.id} {...card?.(i)}>
            {y === undefined ? (
              <Client
                {...{ box, row, place, name, sizes, now }}
                ring={rings[i] ?? null}
                stepAt={world.now}
                session={sessionOf(world, world.processes[i])}
                latest={latestOf(trace as Trace<Service>, world, box.id)}
              />
            ) : (
              <g className={`${cardClass(place)} ${eraClass(place.era)}`}>
                <rect className="card-memory service-edge" x={box.x} y={y} width={size} height={size} rx={size / 5} />
                <text
                  className="card-name"
                  x={box.x + size / 2}
                  y={y + size * 0.69}
                  fontSize={size * 0.54}
                  textAnchor="middle"
                >
                  {name}
                </text>
              </g>
            )}
          </g>
        );
      })}
      <DirectCalls {...{ world, row, sizes }} />
      <path className="service-rift" d={row.rifts} />
      <path className="time-cross" strokeWidth={2.5} fill="none" d={stackedCuts(world, row)} />
    </>
  );
}

/** A bracket with a cross for each cut link between two servers of one column, unless a rift explains it. */
function stackedCuts(world: World<Service>, { boxes, serverTops, serverSize }: ServiceRow): string {
  const sides = sidesOf(world, 1);
  const marks = boxes.flatMap(({ id, x }, i) =>
    boxes.slice(0, i).flatMap((other, j) => {
      const [y1, y2] = [id, other.id].map((each) => serverTops.get(each));
      const isCut = sides[i] === sides[j] && (world.links[i]?.[j]?.cut || world.links[j]?.[i]?.cut);
      if (!isCut || x !== other.x || y1 === undefined || y2 === undefined) return [];
      const middle = (y1 + y2 + serverSize) / 2;
      return `M${x + 3} ${y1 + serverSize / 2}h-8v${y2 - y1}h8M${x - 10} ${middle - 5}l10 10m0 -10l-10 10`;
    }),
  );
  return marks.join('');
}

interface ClientProps {
  readonly box: Box;
  readonly row: ServiceRow;
  readonly place: Place;
  readonly name: string;
  readonly session: Session;
  readonly ring: PictureProps['rings'][number];
  /** The instant of the last step. A live picture moves on from there. */
  readonly stepAt: number;
  readonly latest: string;
  readonly sizes: Sizes;
  readonly now: number | undefined;
}

/** What a client believes, and below it its session as the servers see it. */
function Client({ box, row, place, name, session, ring, stepAt, latest, sizes, now }: ClientProps): JSX.Element {
  const t = useWords();
  const { top, foot } = row;
  const height = foot - top;
  const pad = Math.min(sizes.pad * 1.2, box.width * 0.08);
  const [x, room] = [box.x + pad, box.width - 2 * pad];
  const isSilent = place.life === 'paused';
  const called = isDown(place) ? say('stage.down') : isSilent ? say('stage.silent') : place.called;
  const [status, statusSize] = [called === null ? '' : t(called), Math.min(sizes.words, height * 0.18)];
  const stance = place.stance.map((part) => (isToken(part) ? part.label : t(part))).join(' ');
  const size = Math.min(sizes.words * 1.05, height * 0.185);
  const indent = place.role === 'holds' && room > 6 * size ? size * 1.2 : 0;
  const lines = inLines(isDown(place) ? '' : stance || latest, room - indent, size * 0.9);
  const radius = Math.min(sizes.name * 1.05, height * 0.19, room / 2);
  const dial = { x: x + radius, y: top + height * 0.24, radius };
  // A long name would be too small inside the ring.
  const isLong = textWidth(name, 1, true) > 2;
  const heading = isLong ? [name, status] : [status];
  const beside = room - 2 * radius - pad * 0.6;
  const own = { session, x, y: top + height * 0.88, width: room, size: Math.min(sizes.kept, height * 0.15) };
  const look = isDown(place) ? 'card-down' : isSilent ? 'service-silent' : 'card-plain';
  return (
    <g className={`${look} ${eraClass(place.era)}`}>
      <rect
        className="card-memory service-edge"
        x={box.x}
        y={top}
        width={box.width}
        height={height}
        rx={Math.min(12, box.width / 8)}
      />
      {isSilent && <path className="service-hatch" d={hatching(box, top, top + height * 0.54)} />}
      <RingedName
        name={isLong ? ([...name][0] ?? '') : name}
        dial={dial}
        ring={ring}
        era={place.era}
        now={now ?? stepAt}
      />
      {heading.map((text, i) => (
        <Fitted
          key={text}
          className="card-name"
          x={x + room - beside}
          y={dial.y + statusSize * 1.1 * (i - (heading.length - 1) / 2)}
          room={beside}
          size={statusSize}
        >
          {text === status && textWidth(text, statusSize * 0.6, true) > beside ? '' : text}
        </Fitted>
      ))}
      {indent > 0 && <Sign d={padlock} x={x + size * 0.4} y={top + height * 0.59} size={size * 1.2} />}
      {lines.map((line, i) => (
        <Fitted
          key={line}
          className={stance === '' ? 'card-words' : 'card-name'}
          {...{ x: x + indent, room: room - indent, y: top + height * (lines.length > 1 ? 0.54 + i * 0.15 : 0.6) }}
          size={lines.length > 1 ? Math.min(size, height * 0.15) : size}
        >
          {line}
        </Fitted>
      ))}
      {now === undefined ? <RunningSession {...own} /> : <SessionLine {...own} now={now} />}
    </g>
  );
}
