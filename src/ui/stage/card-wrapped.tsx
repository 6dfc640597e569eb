import type { JSX } from 'react';
import { describePart } from '../../engine/story/describe-disk';
import { textWidth } from '../layout/text-width';
import type { CardProps } from './card-props';
import { dialOf, insetOf, narrowestHeading } from './dial';
import { padlock, pauseBars, Sign } from './pieces';
import { middleOf } from './row';
import { wrap } from './wrap';

interface TextLine {
  readonly x: number;
  readonly y: number;
  readonly textAnchor: 'start' | 'middle';
  readonly room: number;
  readonly font: number;
}

interface Block {
  readonly lines: readonly string[];
  readonly font: number;
}

const leading = 1.08;
/** A narrower card has only its sign. */
const narrowestText = 30;

/** A laptop scales the page down, and a phone does not. */
const smallestOn = ({ row, sizes }: CardProps): number =>
  row.smallestFont ?? Math.max(13, Math.round(sizes.kept * 0.8));

/** Where the footer of a card is. The lines above it have the same edges. */
export function footerLineOf(props: CardProps): TextLine {
  const { box, row, sizes } = props;
  const inset = insetOf(props);
  const room = box.width - 2 * inset;
  const height = row.bottom - row.top;
  const font = Math.max(smallestOn(props), Math.floor(Math.min(sizes.kept, room / 8, height / 5)));
  const isCentred = box.width < narrowestHeading;
  const y = row.bottom - Math.max(5, height * 0.075);
  return { x: isCentred ? middleOf(box) : box.x + inset, y, textAnchor: isCentred ? 'middle' : 'start', room, font };
}

/** The words of a card with a footer: the title next to the name, and the rest below both, across the whole card. */
export function WrappedWords({ longName, ...props }: CardProps & { readonly longName: string }): JSX.Element {
  const { box, sizes, place, face, words } = props;
  const dial = dialOf(props);
  const { x, textAnchor, room, ...footer } = footerLineOf(props);
  const sign = place.role === 'holds' ? padlock : place.life === 'paused' ? pauseBars : null;
  const signSize = sign === null ? 0 : Math.min(sizes.words * 1.1, box.width);
  const isCentred = textAnchor === 'middle';
  const left = dial.x + dial.radius + insetOf(props) * 0.8;
  const title = [longName, face.title && words(face.title)].filter(Boolean).join(' ');
  const beside = isCentred ? 0 : x + room - left - signSize;
  const titleFont = Math.floor(Math.min(sizes.words, beside / textWidth(title, 1, true)));
  const hasHeading = titleFont >= smallestOn(props);
  const top = dial.y + dial.radius + (isCentred ? signSize : 0);
  const height = footer.y - footer.font * 0.85 - top;
  const said = (face.lines ?? []).map((parts) => parts.map((part) => describePart(part, words)).join(' '));
  const alone = said.map((text) => [text]);
  const choices = hasHeading ? alone : [...said.map((text) => [title, text]), ...(said.length > 0 ? alone : [[title]])];
  const { lines, font } = blockOf(room < narrowestText ? [] : choices, { room, height }, props);
  const first = top + (height - font * leading * (lines.length - 1)) / 2 + font * 0.32;
  return (
    <>
      {hasHeading && (
        <text className="card-words card-title" x={left} y={dial.y + titleFont * 0.34} fontSize={titleFont}>
          {title}
        </text>
      )}
      {sign !== null && (
        <Sign
          d={sign}
          x={isCentred ? x : x + room - signSize / 2}
          y={isCentred ? top - signSize / 2 + 2 : dial.y}
          size={signSize}
        />
      )}
      {lines.map((line, i) => (
        <text
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is known by its position
          key={i}
          className="card-words"
          x={x}
          y={first + i * font * leading}
          fontSize={font}
          textAnchor={textAnchor}
        >
          {line}
        </text>
      ))}
    </>
  );
}

/** The first choice of paragraphs that fits whole, as large as possible. Otherwise the last one, cut off. */
function blockOf(
  choices: readonly (readonly string[])[],
  { room, height }: { readonly room: number; readonly height: number },
  props: CardProps,
): Block {
  const smallest = smallestOn(props);
  const largest = Math.max(smallest, Math.floor(Math.min(props.sizes.words, room / 6)));
  const letters = (texts: readonly string[]): string => texts.join('').replaceAll(' ', '');
  let block: Block = { lines: [], font: smallest };
  for (const paragraphs of choices)
    for (let font = largest; font >= smallest; font--) {
      const most = Math.floor(height / (font * leading));
      block = { font, lines: paragraphs.flatMap((text) => wrap(text, { room, font, most })).slice(0, most) };
      if (letters(block.lines) === letters(paragraphs)) return block;
    }
  return block;
}
