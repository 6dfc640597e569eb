import { type JSX, memo } from 'react';
import type { Era, Token } from '../../engine/contract/story';
import { isVote } from '../../engine/story/ballot-text';
import { textWidth } from '../../engine/text/text-width';
import { eraName, paintOf } from './era-colour';

type MarkProps = Pick<Token, 'form' | 'label' | 'era' | 'colour' | 'final'> & {
  readonly height: number;
  /** By default, what its label needs. */
  readonly width?: number;
  /** A message that does not reach its receiver. */
  readonly isMissing?: boolean;
};

/** Chooses the colours of an epoch. */
export const eraClass = (era: Era): string => `era-${eraName(era)}`;

const round = (value: number): number => Math.round(value * 10) / 10;
const isRound = ({ form, label }: Pick<Token, 'form' | 'label'>): boolean =>
  form === 'yes' ||
  form === 'no' ||
  ((form === 'ballot' || form === 'question' || form === 'notice') && label.length < 4);
const fontOf = (token: Pick<Token, 'form' | 'label'>, height: number): number =>
  round(height * (isRound(token) ? (token.label.length > 2 ? 0.42 : 0.53) : 0.64));

/** What the cross of a No takes before its label, as a share of the height. */
const crossRoom = 0.55;
/** Round ends need more room around a label, as a share of the height. */
const paddings: Partial<Record<Token['form'], number>> = {
  request: 0.8,
  ballot: 0.55,
  vote: 0.6,
  veto: 0.7 + crossRoom,
};

export const markWidth = (token: Pick<Token, 'form' | 'label'>, height: number): number =>
  isRound(token)
    ? height
    : round(
        Math.max(
          textWidth(token.label, fontOf(token, height)) * 1.04 + height * (paddings[token.form] ?? 0.4),
          height * (isVote(token) ? 1.5 : 1),
        ),
      );

const pills: readonly Token['form'][] = ['request', 'notice', 'question', 'ballot'];
const cornerRadius = ({ form }: Pick<Token, 'form'>, height: number): number =>
  isVote({ form }) || pills.includes(form) ? height / 2 : Math.min(5, round(height / 4));

/** The class that gives a mark its colours. */
export function lookClass({ form, final }: Pick<Token, 'form' | 'final'>): string {
  if (isVote({ form })) return `token-${form}`;
  if (form === 'truncate') return 'token-missing';
  if (final && (form === 'entry' || form === 'snapshot')) return 'token-committed';
  return final || form === 'yes' || form === 'question' ? 'token-filled' : 'token-open';
}

interface Inscription {
  /** A tick or a cross, for a height of 26. */
  readonly sign: string | null;
  readonly signX: number;
  readonly bold: string;
  /** What follows the name on a vote or a ballot: " zxid 1.2". */
  readonly light: string;
  readonly textX: number;
}

/** What stands on a mark, with the centres of its sign and its text. */
function inscriptionOf({ form, label }: Pick<Token, 'form' | 'label'>, height: number): Inscription {
  const plain = { sign: null, signX: 0, bold: label, light: '', textX: 0 };
  if (form === 'yes' || form === 'no') return { ...plain, sign: form === 'yes' ? tick : cross, bold: '' };
  if (!isVote({ form }) && form !== 'ballot') return plain;
  const [bold = ''] = label.split(' ');
  const named = { ...plain, bold, light: label.slice(bold.length) };
  if (form !== 'veto') return named;
  const signX = label === '' ? 0 : round(height * 0.52 - markWidth({ form, label }, height) / 2);
  return { ...named, sign: cross, signX, textX: round((height * crossRoom) / 2) };
}

/** What a message carries and what it leaves on a card look the same. The centre is at 0, 0. */
export const Mark = memo(function Mark(props: MarkProps): JSX.Element {
  const { form, height, isMissing = false } = props;
  const width = props.width ?? markWidth(props, height);
  const look = isMissing ? 'token-missing' : lookClass(props);
  const { sign, signX, bold, light, textX } = inscriptionOf(props, height);
  const plate = { width, height, rx: cornerRadius(props, height) };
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
      {sign !== null && (
        <path className="token-sign" d={sign} transform={`translate(${signX} 0) scale(${round(height / 26)})`} />
      )}
      {bold !== '' && (
        <text className="token-text" x={textX || undefined} y={round(font * 0.345)} fontSize={font}>
          {bold}
          {light !== '' && <tspan fontWeight="400">{light}</tspan>}
        </text>
      )}
      {form === 'truncate' && <path className="token-strike" d={`M${4 - width / 2} 0H${width / 2 - 4}`} />}
    </g>
  );
});

const tick = 'M-5 .5l3.5 3.5L5 -3.5';
const cross = 'M-4 -4l8 8M4 -4l-8 8';

/** The height of a mark with text on the card of a large group. */
export const columnMark = 26;
export const fitsColumn = (token: Pick<Token, 'form' | 'label'>, { width }: { readonly width: number }): boolean =>
  width > Math.max(2 * columnMark, markWidth(token, columnMark));
