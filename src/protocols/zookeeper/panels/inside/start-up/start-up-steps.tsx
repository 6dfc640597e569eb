import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import { colours, eraLooks, type Look, looks } from '../../../../../ui/views/inside/colours';
import { fold } from '../../../../../ui/views/inside/fold';
import {
  Arrow,
  Chip,
  chipWidth,
  Glide,
  Label,
  More,
  Panel,
  type Point,
  type Rect,
  Ring,
} from '../../../../../ui/views/inside/parts';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import type { ServerToken, StartUp } from './start-up';

/** The id of a step, and the class that does it. A step that takes time has the name of its phase. */
export type StartUpStep = readonly [id: string, className: string];

interface StepsProps {
  readonly data: StartUp;
  readonly steps: readonly StartUpStep[];
  readonly width: number;
}

/** The steps in a row, with each server above its own. */
export function WideSteps({ data, steps, width }: StepsProps): JSX.Element {
  const t = useWords();
  const gap = 16;
  const needs = steps.map(([id, name]) =>
    Math.max(108, textWidth(name, 14), textWidth(t(`inside-start-up.step.${id}`), 16, true)),
  );
  const padding = (width - 4 + gap - needs.reduce((sum, need) => sum + need + gap, 0)) / steps.length;
  const boxes = steps.map(([id, name], i) => {
    const x = needs.slice(0, i).reduce((sum, need) => sum + need + padding + gap, 2);
    return { id, name, x, y: 56, width: (needs[i] ?? 0) + padding, height: 46 };
  });
  const instantEnd = (boxes.find(({ id }) => id === 'election' || id === 'broadcast')?.x ?? 0) - gap;
  const down = t('inside-start-up.step.down');
  const places = [{ id: 'down', x: textWidth(down, 15) + 8, width: 150 }, ...boxes].map((box) => ({ ...box, y: 39 }));
  return (
    <>
      {data.tokens.some(({ phase }) => phase === 'down') && (
        <Label x={2} y={39} text={down} size={15} colour={colours.dim} />
      )}
      <Label
        x={instantEnd}
        y={39}
        text={t('inside-start-up.instant')}
        room={instantEnd - 240}
        size={15}
        anchor="end"
        colour={colours.dim}
      />
      <Arrow
        points={[
          [2, 56],
          [2, 52],
          [instantEnd, 52],
          [instantEnd, 56],
        ]}
        colour={colours.faint}
        hasHead={false}
      />
      {boxes.map(({ id, name, ...box }, i) => (
        <g key={id}>
          {i > 0 && (
            <Arrow
              points={[
                [box.x - gap, 79],
                [box.x, 79],
              ]}
            />
          )}
          <Panel {...box} />
          <Label
            x={box.x + box.width / 2}
            y={70}
            text={t(`inside-start-up.step.${id}`)}
            room={box.width - 6}
            anchor="middle"
            isBold
          />
          <Label
            x={box.x + box.width / 2}
            y={90}
            text={name}
            room={box.width - 6}
            size={14}
            anchor="middle"
            colour={colours.dim}
          />
          <StepButton {...box} data={data} step={[id, name]} />
        </g>
      ))}
      <Tokens data={data} places={places} size={15} />
    </>
  );
}

const rowHeight = 21;

/** Where the disk goes in the narrow list: below the step that reads it. */
export const narrowDiskTop = (steps: readonly StartUpStep[]): number =>
  44 + rowHeight * (1 + steps.findIndex(([id]) => id === 'load'));

/** The steps in a list, which leaves room for the disk. Servers that are not running are below it. */
export function NarrowSteps({
  data,
  steps,
  width,
  diskHeight,
}: StepsProps & { readonly diskHeight: number }): JSX.Element {
  const t = useWords();
  const yOf = (i: number): number => {
    const y = 54 + i * rowHeight;
    return y > narrowDiskTop(steps) ? y + diskHeight : y;
  };
  const rows = [...steps, ['down', ''] as const].map(([id, name], i) => {
    const text = t(`inside-start-up.step.${id}`);
    const x = 28 + textWidth(text, 14, true);
    return { id, name, text, x, y: yOf(i), width: width - 10 - x - textWidth(name, 13) };
  });
  const reached = steps.findIndex(([id]) => id === data.server.phase);
  const hasDown = data.tokens.some(({ phase }) => phase === 'down');
  const note = t(hasDown ? 'inside-start-up.step.down' : 'inside-start-up.instant.narrow');
  return (
    <>
      <Arrow
        points={[
          [11, yOf(0)],
          [11, yOf(steps.length - 1)],
        ]}
        colour={colours.faint}
        hasHead={false}
      />
      {rows.slice(0, -1).map(({ id, name, text, y }, i) => (
        <g key={id}>
          <Panel x={7} y={y - 4} width={8} height={8} look={i <= reached ? looks.ink : looks.outline} />
          <Label x={22} y={y} text={text} isBold />
          <Label x={width - 7} y={y} text={name} size={13} anchor="end" colour={colours.dim} />
          <StepButton x={2} y={y - 11} width={width - 4} height={22} data={data} step={[id, name]} />
        </g>
      ))}
      <Label x={22} y={yOf(steps.length)} text={note} room={width - 22} size={13} colour={colours.dim} />
      <Tokens data={data} places={rows} size={12} />
    </>
  );
}

function StepButton({
  data,
  step: [id, name],
  ...rect
}: Rect & { readonly data: StartUp; readonly step: StartUpStep }): JSX.Element {
  const t = useWords();
  return (
    <>
      {id === data.server.phase && <Ring {...rect} />}
      <Tappable {...rect} name={name} sentence={t(`inside-start-up.about.${id}`)} />
    </>
  );
}

interface TokensProps {
  readonly data: StartUp;
  readonly places: readonly (Point & { readonly id: string; readonly width: number })[];
  readonly size: number;
}

/** All tokens have one parent and keep their order, so that they glide from step to step. */
function Tokens({ data: { tokens, server }, places, size }: TokensProps): JSX.Element {
  const textOf = ({ name, isPaused }: ServerToken): string => (isPaused ? `${name}‖` : name);
  const pitch = Math.min(48, Math.max(...tokens.map((token) => chipWidth(textOf(token), size))) - 6);
  const priority = ({ name, leads, isPaused }: ServerToken): number =>
    2 * Number(name === server.name) + Number(leads || isPaused);
  const groups = places.map((place) => {
    const here = tokens.filter(({ phase }) => phase === place.id);
    return { ...place, ...fold(here, Math.floor(place.width / pitch), priority) };
  });
  const height = 1.5 * size;
  return (
    <>
      {tokens.map((token) => {
        const group = groups.find(({ shown }) => shown.includes(token));
        return (
          group && (
            <Glide key={token.name} x={group.x + pitch * group.shown.indexOf(token)} y={group.y - height / 2}>
              <Chip
                x={0}
                y={0}
                width={pitch - 1}
                height={height}
                text={textOf(token)}
                size={size}
                look={lookOf(token)}
                isRound
              />
            </Glide>
          )
        );
      })}
      {groups.map(({ id, x, y, shown, hidden }) => (
        <More key={id} x={x + pitch * shown.length + 1} y={y} count={hidden.length} size={size} />
      ))}
    </>
  );
}

function lookOf({ phase, era, leads, isPaused }: ServerToken): Look {
  if (phase === 'down') return looks.absent;
  if (isPaused) return looks.grey;
  return eraLooks(era)[leads || phase !== 'broadcast' ? 'solid' : 'mid'];
}
