import type { JSX } from 'react';
import { describePart } from '../../engine/story/describe-disk';
import { textWidth } from '../../engine/text/text-width';
import { wrap } from '../../engine/text/wrap';
import type { CardProps } from './card-props';
import { dialOf, hasHeading, insetOf } from './dial';
import { padlock, pauseBars, Sign } from './pieces';
import { middleOf } from './row';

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
const narrowestText = 29.5;

/** A low laptop scales the page down, so that 18 units are 13 pixels. Its cards are then wide enough for that size. */
const smallestOn = ({ box, row, sizes }: CardProps): number =>
  row.smallestFont ?? Math.round(Math.max(13, sizes.kept * 0.8, Math.min(18, sizes.kept, box.width / 9)));

/** Where the footer of a card is. The lines above it have the same edges. */
export function footerLineOf(props: CardProps): TextLine {
  const { box, row, sizes } = props;
  const inset = insetOf(props);
  const room = box.width - 2 * inset;
  const height = row.bottom - row.top;
  const font = Math.max(smallestOn(props), Math.floor(Math.min(sizes.kept, room / 8, height / 5)));
  const isCentred = !hasHeading(props);
  const y = row.bottom - Math.max(5, height * 0.075);
  return { x: isCentred ? middleOf(box) : box.x + inset, y, textAnchor: isCentred ? 'middle' : 'start', room, font };
}

/** The words of a card with a footer: the title next to the name, and the rest below both, across the whole card. */
export function WrappedWords({ longName, ...props }: CardProps & { readonly longName: string }): JSX.Element {
  const { face, words } = props;
  const dial = dialOf(props);
  const { x, textAnchor, room, ...footer } = footerLineOf(props);
  const { heading, titleFont, left, rest, sign, signSize } = headOf(longName, props);
  const isCentred = textAnchor === 'middle';
  const top = dial.y + dial.radius + (isCentred ? signSize : 0);
  const height = footer.y - footer.font * 0.85 - top;
  const said = (face.lines ?? []).map((parts) => parts.map((part) => describePart(part, words)).join(' '));
  const choices = said.length === 0 ? [[rest]] : said.flatMap((text) => [[rest, text], [text]]);
  const { lines, font } = blockOf(room < narrowestText ? [] : choices, { room, height }, props);
  const first = top + (height - font * leading * (lines.length - 1)) / 2 + font * 0.32;
  return (
    <>
      {heading !== '' && (
        <text className="card-words card-title" x={left} y={dial.y + titleFont * 0.34} fontSize={titleFont}>
          {heading}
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

interface Head {
  /** What fits next to the ring, from `left` on, and the rest of the name and the title. */
  readonly heading: string;
  readonly rest: string;
  readonly left: number;
  readonly titleFont: number;
  readonly sign: string | null;
  readonly signSize: number;
}

function headOf(longName: string, props: CardProps): Head {
  const { box, sizes, place, face, words } = props;
  const dial = dialOf(props);
  const left = dial.x + dial.radius + insetOf(props) * 0.8;
  const room = hasHeading(props) ? box.x + box.width - insetOf(props) - left : 0;
  const whole = [longName, face.title && words(face.title)].filter(Boolean).join(' ');
  const fits = (text: string, width: number): boolean => textWidth(text, smallestOn(props), true) <= width;
  const signSize = Math.min(sizes.words * 1.1, box.width);
  const isPaused = place.life === 'paused';
  // That a holder is silent matters more than its padlock, which the words below repeat.
  const needsRoom = isPaused && fits(whole, room) && !fits(whole, room - signSize);
  const sign = needsRoom ? null : place.role === 'holds' ? padlock : isPaused ? pauseBars : null;
  const free = sign === null ? room : room - signSize;
  const heading = [whole, longName].find((text) => fits(text, free)) ?? '';
  const titleFont = Math.floor(Math.min(sizes.words, free / textWidth(heading, 1, true)));
  return { heading, rest: whole.slice(heading.length).trim(), left, titleFont, sign, signSize: sign ? signSize : 0 };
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
