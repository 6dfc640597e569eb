import type { JSX, SVGProps } from 'react';
import type { Heard, Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { isLoss, tagOf } from '../../engine/story/receipts';
import { cutTo, textWidth } from '../../engine/text/text-width';
import { eraColour, paintOf } from '../stage/era-colour';
import { heardSigns } from './signs';

interface LabelProps extends SVGProps<SVGTextElement> {
  readonly text: string;
  /** The height of its middle. */
  readonly y: number;
  readonly font: number;
  readonly room?: number;
  readonly isBold?: boolean;
}

/** A long text shrinks a little, and is then cut off. */
export function Label({ text, y, font, room = Number.POSITIVE_INFINITY, isBold, ...rest }: LabelProps): JSX.Element {
  const size = Math.max(
    Math.min(font, Math.max(12, font - 2)),
    Math.min(font, Math.floor(room / textWidth(text, 1, isBold))),
  );
  return (
    <text y={Math.round(y + 0.34 * size)} fontSize={size} fontWeight={isBold ? 650 : 400} {...rest}>
      {cutTo(text, room, size, isBold)}
    </text>
  );
}

interface HeardLineProps extends Pick<LabelProps, 'text' | 'y' | 'font'> {
  readonly heard: Heard;
  readonly x: number;
  readonly room: number;
}

/** With its gap, in ems. */
export const signWidth = 1.2;

export const HeardLine = ({ heard, text, x, y, font, room }: HeardLineProps): JSX.Element => (
  <>
    <path
      d={heardSigns[heard]}
      transform={`translate(${x} ${y - 0.45 * font}) scale(${font / 18})`}
      fill="none"
      stroke="var(--ink)"
      strokeWidth="1.9"
      strokeLinecap="round"
      strokeLinejoin="round"
    />
    <Label text={text} x={x + signWidth * font} y={y} font={font} room={room - signWidth * font} isBold />
  </>
);

/** The edge of a receipt is dashed while the client waits, and red if a confirmed write is gone. */
export function Slip({ receipt, ...frame }: SVGProps<SVGRectElement> & { readonly receipt: Receipt }): JSX.Element {
  if (isLoss(receipt.fate)) return <rect {...frame} fill="var(--bad-soft)" stroke="var(--bad)" strokeWidth="2" />;
  const edge = receipt.heard === 'waiting' ? { stroke: 'var(--ink-2)', strokeDasharray: '4 3' } : {};
  return <rect fill="none" {...frame} {...edge} />;
}

const entryWidth = ({ entry }: Receipt, font: number): number =>
  entry === null ? 0 : textWidth(entry.label, font, true) + 0.5 * font;

/** The width that a tag needs with its entry. Zero if the receipt has no tag. */
export function tagWidth(receipt: Receipt, font: number, t: Translate): number {
  const tag = tagOf(receipt);
  return tag === null ? 0 : Math.ceil(textWidth(t(tag.sentence), font, true) + entryWidth(receipt, font) + font);
}

interface TagProps extends Readonly<Record<'x' | 'y' | 'width' | 'height' | 'font', number>> {
  readonly receipt: Receipt;
}

/** What is true of a request. It names the entry in the logs too, if that fits. */
export function Tag({ receipt, x, y, width, height, font }: TagProps): JSX.Element | null {
  const t = useWords();
  const tag = tagOf(receipt);
  if (tag === null) return null;
  const entry = tagWidth(receipt, font, t) <= width + 0.2 * font ? receipt.entry : null;
  const [inset, chip] = [0.25 * font, entryWidth(receipt, font)];
  const taken = entry === null ? 0 : inset + chip;
  const edge = tag.isRed ? 'var(--bad)' : 'var(--ink)';
  const line = { y: height / 2, font, isBold: true };
  return (
    <g transform={`translate(${x} ${y})`} textAnchor="middle" data-testid="tag" data-fate={receipt.fate?.type}>
      <path d={`M-6 ${height / 2}l6 6v-12z`} fill={edge} />
      <rect
        width={width}
        height={height}
        rx="6"
        fill={tag.isRed ? edge : 'var(--paper)'}
        stroke={edge}
        strokeWidth="1.8"
      />
      {entry !== null && (
        <>
          <rect x={inset} y="3" width={chip} height={height - 6} rx="4" fill={eraColour(paintOf(entry), '-mid')} />
          <Label {...line} text={entry.label} x={inset + chip / 2} />
        </>
      )}
      <Label
        {...line}
        text={t(tag.sentence)}
        x={(width + taken) / 2}
        room={width - taken - 4}
        fill={tag.isRed ? 'var(--on)' : edge}
      />
    </g>
  );
}
