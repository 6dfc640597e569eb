import { type JSX, memo } from 'react';
import type { Era, Token } from '../../engine/kernel/story';
import { textWidth } from '../../engine/text/text-width';
import { eraName, paintOf } from './era-colour';

type MarkProps = Pick<Token, 'form' | 'label' | 'era' | 'colour' | 'final'> & {
  readonly height: number;
  /** By default, what its label needs. */
  readonly width?: number;
  /** A message that waits at a cut. */
  readonly isMissing?: boolean;
};

/** Chooses the colours of an epoch. */
export const eraClass = (era: Era): string => `era-${eraName(era)}`;

const round = (value: number): number => Math.round(value * 10) / 10;
export const isRound = ({ form, label }: Pick<Token, 'form' | 'label'>): boolean =>
  form === 'yes' ||
  form === 'no' ||
  ((form === 'ballot' || form === 'question' || form === 'notice') && label.length < 4);
export const fontOf = (token: Pick<Token, 'form' | 'label'>, height: number): number =>
  round(height * (isRound(token) ? (token.label.length > 2 ? 0.42 : 0.53) : 0.64));

/** Round ends need more room around a label, as a share of the height. */
const paddings: Partial<Record<Token['form'], number>> = { request: 0.8, ballot: 0.55 };

export const markWidth = (token: Pick<Token, 'form' | 'label'>, height: number): number =>
  isRound(token)
    ? height
    : round(
        Math.max(textWidth(token.label, fontOf(token, height)) * 1.04 + height * (paddings[token.form] ?? 0.4), height),
      );

/** What a message carries and what it leaves on a card look the same. The centre is at 0, 0. */
export const Mark = memo(function Mark(props: MarkProps): JSX.Element {
  const { form, label, final, height, isMissing = false } = props;
  const width = props.width ?? markWidth(props, height);
  const isEntry = form === 'entry' || form === 'snapshot';
  const look =
    isMissing || form === 'truncate'
      ? 'token-missing'
      : final && isEntry
        ? 'token-committed'
        : final || form === 'yes' || form === 'question'
          ? 'token-filled'
          : 'token-open';
  const isPill = form === 'request' || form === 'notice' || form === 'question' || form === 'ballot';
  const plate = { width, height, rx: isPill ? height / 2 : 5 };
  const font = fontOf(props, height);
  return (
    <g className={`${look} ${eraClass(paintOf(props))}`}>
      {form === 'snapshot' && <rect className="token-behind" {...plate} x={8 - width / 2} y={-8 - height / 2} />}
      {form === 'snapshot' && <rect className="token-behind" {...plate} x={4 - width / 2} y={-4 - height / 2} />}
      {isRound(props) ? (
        <circle className="token-plate" r={height / 2} />
      ) : (
        <rect className="token-plate" {...plate} x={round(-width / 2)} y={-height / 2} />
      )}
      {form === 'yes' || form === 'no' ? (
        <path className="token-sign" d={form === 'yes' ? tick : cross} transform={`scale(${round(height / 26)})`} />
      ) : (
        <text className="token-text" y={round(font * 0.345)} fontSize={font}>
          {label}
        </text>
      )}
      {form === 'truncate' && <path className="token-strike" d={`M${4 - width / 2} 0H${width / 2 - 4}`} />}
    </g>
  );
});

export const tick = 'M-5 .5l3.5 3.5L5 -3.5';
export const cross = 'M-4 -4l8 8M4 -4l-8 8';

/** The height of a mark with text on the card of a large group. */
export const columnMark = 26;
export const fitsColumn = (token: Pick<Token, 'form' | 'label'>, { width }: { readonly width: number }): boolean =>
  width > Math.max(2 * columnMark, markWidth(token, columnMark));
