import type { Era, Token } from '../../../engine/contract/story';
import { type WaitingMessage, waitingMessages } from '../../../engine/kernel/by-hand';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, positionOf } from '../../../engine/kernel/world';
import { isVote, shortLabel } from '../../../engine/story/ballot-text';
import { asDrawn, messageLabel } from '../../../engine/story/message-label';
import { textWidth } from '../../../engine/text/text-width';
import { paintOf } from '../../stage/era-colour';
import type { Sky } from '../../stage/flights';
import { lookClass } from '../../stage/mark';
import { cargoOf } from '../../stage/pill';
import { middleOf } from '../../stage/row';

export type Waiting = WaitingMessage<ProtocolTypes>;
export type QueueScene = Pick<Sky, 'world' | 'row' | 'entry' | 'measures' | 'size' | 'words'>;

/** A place in a queue. It has one message, or the oldest ones, for which the sky has no room. `x` and `y` are its centre. */
export interface Slot extends Look {
  readonly key: string;
  readonly messages: readonly Waiting[];
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly font: number;
  /** How far to the right its sender stands. */
  readonly toSender: number;
}

interface Look {
  readonly lines: readonly string[];
  readonly era: Era;
  readonly className: string;
}

const gap = 5;
const mostSlots = 12;
const smallestFont = 9;
/** Above a narrower card, the sender gets a line of its own. */
const oneLineWidth = 110;

/** The waiting messages above their receivers. The oldest is next to the card, and the newest stay in sight. */
export function slotsIn(scene: QueueScene): readonly Slot[] {
  const { world, row, measures, size } = scene;
  const waiting = waitingMessages(world);
  return row.boxes.flatMap((box) => {
    const queue = waiting.filter(({ to }) => to === box.id);
    const isNarrow = box.width < oneLineWidth;
    const hasTwoLines = queue.slice(-mostSlots).some((each) => lookOf(each, scene, isNarrow).lines.length > 1);
    const [height, largest] = isNarrow ? [32, 14] : hasTwoLines ? [size * 1.35, size * 0.56] : [size + 2, size * 0.7];
    const padding = isNarrow ? 4 : size / 2 + 1;
    const room = Math.min(mostSlots, Math.max(1, Math.floor((row.top - gap - measures.sky.top) / (height + gap))));
    const hidden = Math.max(0, queue.length - room);
    return queue.slice(hidden).map((first, i): Slot => {
      const messages = i === 0 ? queue.slice(0, hidden + 1) : [first];
      const look = messages.length > 1 ? pileOf(messages) : lookOf(first, scene, isNarrow);
      const lines = look.lines.map((line) => shortened(line, box.width - padding));
      const length = Math.max(...lines.map((line) => textWidth(line, 1, true)));
      const font = Math.min(largest, (box.width - padding) / length);
      return {
        ...look,
        lines,
        key: messages.length > 1 ? `more ${box.id}` : String(first.id),
        messages,
        x: middleOf(box),
        y: row.top - gap - (i + 1) * (height + gap) + height / 2,
        width: Math.min(box.width, length * font + height),
        height,
        font,
        toSender: middleOf(row.boxes[positionOf(world, first.from)] ?? box) - middleOf(box),
      };
    });
  });
}

/** The menu has the whole name. */
const shortened = (line: string, room: number): string =>
  line.length > 2 && textWidth(line, smallestFont, true) > room ? shortened(line.slice(0, -1), room) : line;

const pileOf = ({ length }: readonly Waiting[]): Look => ({
  lines: [`+${length}`],
  era: 'none',
  className: 'token-open',
});

function lookOf({ from, parcel: { message } }: Waiting, scene: QueueScene, isNarrow: boolean): Look {
  const { world, entry, row, size, words } = scene;
  const tokens = entry.story.tokens(message, world);
  const [first] = tokens;
  const label = messageLabel(entry.portrait, message, world.setup);
  const sender = `${first?.form === 'veto' ? '× ' : ''}${nameIn(world, from)}`;
  const room = (row.boxes[0]?.width ?? 0) - (isNarrow ? 4 : size / 2 + 1);
  const fits = (line: string): boolean => textWidth(line, Math.max(13, size / 2), true) <= room;
  const whole = waysToBreak(`${sender}: ${words(asDrawn(label))}`).find((lines) => lines.every(fits));
  const name = first?.drawn ? words(first.drawn) : (first?.name ?? message.type);
  const brief = label.brief ?? briefOf(tokens, name);
  const short = first?.detail && isVote(first) ? [`${sender}: ${name}`, brief] : [`${sender}: ${brief}`.trim(), name];
  return {
    lines: whole ?? short,
    era: paintOf(first),
    className: classOf(first),
  };
}

/** A vote has its usual colours. Other refusals and heartbeats are hollow. */
function classOf(token: Token | undefined): string {
  if (token === undefined || token.form === 'no') return 'token-open';
  return isVote(token) ? lookClass(token) : 'token-filled';
}

/** A text in one line, and then in two. A break at a comma is better than one at a space. */
function waysToBreak(text: string): readonly (readonly string[])[] {
  const breaks = [/, |，/g, / /g].flatMap((separator) => [...text.matchAll(separator)].reverse());
  return [[text], ...breaks.map((found) => [text.slice(0, found.index), text.slice(found.index + found[0].length)])];
}

/** What the marks of a message add to its name. */
const briefOf = (tokens: readonly Token[], name: string): string =>
  cargoOf(tokens)
    .filter((token) => !(isVote(token) && name.toLowerCase().endsWith(token.label.toLowerCase())))
    .filter(({ drawn }) => !drawn)
    .map(shortLabel)
    .filter((label) => label.toLowerCase() !== name.toLowerCase())
    .slice(0, 2)
    .join(' ');
