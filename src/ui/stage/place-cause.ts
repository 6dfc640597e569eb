import { use } from 'react';
import type { Cause, CauseLine } from '../../engine/contract/cause';
import { isDown, type Place, type Story } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import type { ProcessId } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { nameIn, positionOf } from '../../engine/kernel/world';
import type { AnyTrace, AnyWorld } from '../../engine/runs/any-trace';
import { facesIn } from '../../engine/story/faces-in';
import { cutTo } from '../../engine/text/text-width';
import type { Kind, Measures } from '../layout/measures';
import { isUpright, memoryOf, wordsRoomOf } from './dial';
import { emptyLine, firstFitting, type Line } from './line-of-parts';
import { IsAsking } from './ring';
import { type Box, middleOf, type Row } from './row';
import type { Sizes } from './sizes';

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface PlacedCause {
  readonly process: ProcessId;
  /** Its longest form, for a screen reader. */
  readonly spoken: string;
  readonly line: Line;
  readonly outline: Rectangle;
  /** Null if the line is among the words of its card. A card that is too narrow has it on this plate, at its foot. */
  readonly plate: Rectangle | null;
}

export interface Stage {
  readonly world: AnyWorld;
  readonly row: Row;
  readonly places: readonly Place[];
  readonly story: Story<ProtocolTypes>;
  readonly trace: AnyTrace;
  readonly sizes: Sizes;
  readonly measures: Measures;
}

/** A cause could answer an open question. */
export function usePlacedCause(cause: Cause | undefined, stage: Stage): PlacedCause | null {
  const words = useWords();
  return use(IsAsking) || cause === undefined ? null : placeCause(cause, stage, words);
}

/** The line that this card has among its words. */
export const causeOn = ({ id }: Box, cause: PlacedCause | null | undefined): Line | null =>
  cause?.process === id && cause.plate === null ? cause.line : null;

const fonts: Readonly<Record<Kind, readonly [most: number, least: number]>> = {
  projector: [24, 24],
  laptop: [19, 17],
  compact: [17, 15],
  phone: [14, 13],
};
/** Below their least size, letters keep their height. They can narrow to this share of their width. */
const narrowest = 0.84;
/** In ems. Users choose the values of Paxos. */
const longest = { value: 5, plate: 10 };

/** Chooses the longest form that its card has room for. A dead process shows none. */
export function placeCause({ process, lines }: Cause, stage: Stage, words: Translate): PlacedCause | null {
  const { world, row, sizes, measures } = stage;
  const i = positionOf(world, process);
  const [box, place, face] = [row.boxes[i], stage.places[i], facesIn(world, stage.story, stage.trace)[i]];
  if (box === undefined || place === undefined || face === undefined || isDown(place)) return null;
  const card = { box, row, sizes, place, face };
  const [font, least] = row.smallestFont ? [row.smallestFont, row.smallestFont] : fonts[measures.kind];
  // A value is cut only if no form has room for all of it.
  const forms = [...lines, ...lines.map(withShortValues)];
  const fitting = (room: number, share = narrowest): Line | undefined =>
    forms.flatMap((line) => lineIn(line, room, { font, least, share }, words) ?? [])[0];
  const whole = (lines[0] ?? []).map((part) => (typeof part === 'string' ? part : words(part))).join(' ');
  const spoken = words('story.cause.spoken', { name: nameIn(world, process), cause: whole });
  const { top, bottom } = memoryOf(card);
  const outline = { x: box.x, y: top, width: box.width, height: bottom - top };
  // The words of an upright card reach up to its outline.
  const inCard = face.footer ? undefined : fitting(wordsRoomOf(card).room - (isUpright(card) ? 2 : 0));
  if (inCard) return { process, spoken, line: inCard, outline, plate: null };
  const { margin, width: page } = measures;
  const line = fitting(longest.plate * font) ?? fitting(page - 2 * margin - font, 0) ?? emptyLine;
  const [width, height] = [Math.max(box.width, line.width + font), font * 1.4];
  const x = Math.max(margin, Math.min(middleOf(box) - width / 2, page - margin - width));
  // There it hides neither the messages nor the votes of the neighbours.
  const y = Math.max(bottom, place.kept === null ? 0 : row.bottom - height);
  return { process, spoken, line, outline: { ...outline, height: y + height - top }, plate: { x, y, width, height } };
}

const withShortValues = (parts: CauseLine): CauseLine =>
  parts.map((part) => (typeof part === 'string' ? cutTo(part, longest.value, 1) : part));

function lineIn(
  parts: CauseLine,
  room: number,
  { font, least, share }: Readonly<Record<'font' | 'least' | 'share', number>>,
  words: Translate,
): Line | null {
  const sentences = parts.map((part) =>
    typeof part === 'string' ? { id: 'story.plain', values: { text: part } } : { ...part, isLight: true },
  );
  const sizes = { font, mark: 0, isBold: true, gap: 0.24, smallestFont: least * share, condensedBelow: least };
  return firstFitting([sentences], null, room, sizes, words);
}
