import type { JSX } from 'react';
import type { Token } from '../../engine/contract/story';
import { asShortMark } from '../../engine/story/ballot-text';
import { textWidth } from '../../engine/text/text-width';
import { paintOf } from './era-colour';
import { eraClass, Mark, markWidth } from './mark';

export interface ShownToken extends Token {
  /** A vote or a request for votes is a single mark. This is its label where it has room, in the reader's language. */
  readonly longLabel?: string;
}

interface TokensProps {
  readonly tokens: readonly ShownToken[];
  readonly height: number;
}

export const markOf = ({
  form,
  label,
  era,
  colour,
  final,
}: Token): Pick<Token, 'form' | 'label' | 'era' | 'colour' | 'final'> => ({
  form,
  label,
  era,
  colour,
  final,
});

export const widthOf = (tokens: readonly Token[], height: number): number =>
  tokens.reduce((sum, token) => sum + markWidth(asShortMark(token), height) + 3, 0);

/** A message can carry more than one mark: a promise also reports what its sender accepted. The centre is at 0, 0. */
export function Marks({ tokens, height }: TokensProps): JSX.Element[] {
  let x = -widthOf(tokens, height) / 2;
  return tokens.map((token) => {
    const width = widthOf([token], height);
    x += width;
    return (
      <g key={x} transform={`translate(${(x - width / 2).toFixed(1)} 0)`}>
        <Mark {...markOf(asShortMark(token))} height={height} />
      </g>
    );
  });
}

/** These marks say no more than the name of their message. */
const signs: readonly Token['form'][] = ['yes', 'no', 'question', 'notice'];

export const cargoOf = (tokens: readonly Token[]): readonly Token[] =>
  tokens.filter(({ form }) => !signs.includes(form));

/** The name of a message, and behind it the marks that it brings to its receiver. */
export function Pill({ tokens, height }: TokensProps): JSX.Element {
  if (tokens[0]?.longLabel) return <Mark {...markOf(tokens[0])} label={tokens[0].longLabel} height={height} />;
  const { name, font, plate, cargo, width } = layOut({ tokens, height });
  const left = -width / 2;
  const look = tokens[0]?.form === 'no' ? 'token-open' : 'token-filled';
  return (
    <>
      <g className={`${look} ${eraClass(paintOf(tokens[0]))}`}>
        <rect
          className="token-plate"
          x={left}
          y={-height / 2}
          width={cargo.length === 0 ? plate : plate + height * 0.9}
          height={height}
          rx={height / 2}
        />
        <text
          className="token-text"
          x={left + plate / 2 + (cargo.length === 0 ? 0 : 3)}
          y={Math.round(font * 0.345)}
          fontSize={font}
        >
          {name}
        </text>
      </g>
      <g transform={`translate(${plate / 2} 0)`}>
        <Marks tokens={cargo} height={height} />
      </g>
    </>
  );
}

export function pillWidth(tokens: readonly ShownToken[], height: number): number {
  const [first] = tokens;
  return first?.longLabel ? markWidth({ ...first, label: first.longLabel }, height) : layOut({ tokens, height }).width;
}

interface Layout {
  readonly name: string;
  readonly font: number;
  /** The width of the part with the name. */
  readonly plate: number;
  readonly cargo: readonly Token[];
  readonly width: number;
}

function layOut({ tokens, height }: TokensProps): Layout {
  const name = tokens[0]?.name ?? '';
  const font = Math.round(height * 0.64);
  const cargo = cargoOf(tokens);
  const plate = Math.round(textWidth(name, font, true) + height * (cargo.length === 0 ? 0.9 : 0.55));
  return { name, font, plate, cargo, width: plate + Math.round(widthOf(cargo, height)) };
}
