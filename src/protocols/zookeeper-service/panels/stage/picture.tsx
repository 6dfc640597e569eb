import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { isDown, isToken, type Place } from '../../../../engine/kernel/story';
import type { Trace } from '../../../../engine/kernel/trace';
import { nameIn, sidesOf, type World } from '../../../../engine/kernel/world';
import { usePlayer } from '../../../../state/player/use-player';
import { cardClass, hatching } from '../../../../ui/story/stage/card';
import { eraClass } from '../../../../ui/story/stage/mark';
import { padlock, Sign } from '../../../../ui/story/stage/pieces';
import type { Box } from '../../../../ui/story/stage/row';
import type { PictureProps } from '../../../../ui/story/stage/scenery';
import type { Sizes } from '../../../../ui/story/stage/sizes';
import { textWidth } from '../../../../ui/story/text-width';
import { type Session, sessionOf } from '../../explain/overview';
import { say } from '../../explain/story/say';
import type { Service } from '../../model/state';
import { DirectCalls } from './direct-calls';
import { Fitted, inLines } from './fitted';
import { latestOf } from './latest';
import type { Area, ServiceRow } from './layout';
import { type TimeLeft, timeLeft } from './time-left';
import { TreeBox } from './tree-box';

/** A narrower tree needs the room for its title. */
const roomForLabel = 560;

export function Picture({ places, sizes, card, trace, now, ...props }: PictureProps): JSX.Element {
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
  readonly latest: string;
  readonly sizes: Sizes;
  readonly now: number | undefined;
}

/** What a client believes, and below it its session as the servers see it. */
function Client({ box, row, place, name, session, latest, sizes, now }: ClientProps): JSX.Element {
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
  const nameSize = Math.min(sizes.name, height * 0.26, (room * sizes.name) / textWidth(name, sizes.name, true));
  const beside = room - textWidth(name, nameSize, true) - 6;
  const bar = { x, y: top + height * 0.84, width: room, height: Math.max(6, height * 0.065) };
  const own = { session, bar, size: Math.min(sizes.kept, height * 0.15) };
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
      <text className="card-name" x={x} y={top + height * 0.17 + nameSize * 0.35} fontSize={nameSize}>
        {name}
      </text>
      <Fitted
        className="service-note"
        x={x + room}
        y={top + height * 0.18}
        room={beside}
        size={statusSize}
        textAnchor="end"
      >
        {textWidth(status, statusSize * 0.75, true) > beside ? '' : status}
      </Fitted>
      {indent > 0 && <Sign d={padlock} x={x + size * 0.4} y={top + height * 0.42} size={size * 1.2} />}
      {lines.map((line, i) => (
        <Fitted
          key={line}
          className={stance === '' ? 'card-words' : 'card-name'}
          {...{ x: x + indent, room: room - indent, y: top + height * (lines.length > 1 ? 0.375 + i * 0.15 : 0.43) }}
          size={lines.length > 1 ? Math.min(size, height * 0.15) : size}
        >
          {line}
        </Fitted>
      ))}
      {now === undefined ? <RunningSession {...own} /> : <SessionBar {...own} now={now / 1000} />}
    </g>
  );
}

interface SessionProps {
  readonly session: Session;
  readonly bar: Area;
  readonly size: number;
}

/** It follows the playhead between two steps, too. */
function RunningSession(props: SessionProps): JSX.Element {
  const tenths = usePlayer(({ playhead }) => Math.floor(playhead / 100_000));
  return <SessionBar {...props} now={tenths * 100} />;
}

function SessionBar({ session, bar, size, now }: SessionProps & { readonly now: number }): JSX.Element {
  const t = useWords();
  const left = timeLeft(session, now);
  const part = (time: number) => ({ ...bar, width: (bar.width * time) / left.whole, rx: bar.height / 2 });
  return (
    <g className={`service-session is-${session.state}`} data-session={session.state}>
      {session.state === 'open' && (
        <title>{t(say('stage.session.about', { seconds: session.tracked.timeout / 1000 }))}</title>
      )}
      <SessionWords {...{ session, bar, size, left }} />
      <rect className="service-bar" {...part(left.whole)} />
      <rect className="service-rest" {...part(left.timeout)} />
    </g>
  );
}

/** One number at a time: the rest of the timeout, and after it the time until the leader checks. */
function SessionWords({ session, bar, size, left }: SessionProps & { readonly left: TimeLeft }): JSX.Element {
  const t = useWords();
  const text = (key: string, time = left.timeout || left.rounding): string =>
    t(say(`stage.session${key}`, { seconds: (time / 1000).toFixed(1) }));
  const [long, short] = left.timeout > 0 ? ['.open', '.short'] : ['.overdue', '.overdue.short'];
  // Measured with the whole timeout, so that the words do not change while the time runs.
  const fits = textWidth(text(long, left.whole), size * 0.8, true) <= bar.width;
  const state = text(session.state === 'open' ? (fits ? long : short) : `.${session.state}`);
  const [word, y] = [text(''), bar.y - size * 0.85];
  return (
    <>
      {textWidth(`${word}  ${state}`, size, true) < bar.width && (
        <text className="service-note" x={bar.x} y={y + size * 0.35} fontSize={size}>
          {word}
        </text>
      )}
      <Fitted className="service-left" x={bar.x + bar.width} {...{ y, size }} room={bar.width} textAnchor="end">
        {state}
      </Fitted>
    </>
  );
}
