import { use } from 'react';
import type { Cause } from '../../engine/contract/cause';
import { isDown, type Place, type Story } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import { isByHand } from '../../engine/kernel/by-hand';
import type { ProcessId } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { nameIn, positionOf } from '../../engine/kernel/world';
import type { AnyTrace, AnyWorld } from '../../engine/runs/any-trace';
import { facesIn } from '../../engine/story/faces-in';
import type { Kind, Measures } from '../layout/measures';
import { type Heading, headingOf } from './card-heading';
import type { CardProps } from './card-props';
import { type CauseFonts, type CauseLine, causeLine } from './cause-line';
import { dialOf, isUpright, memoryOf } from './dial';
import { IsAsking } from './ring';
import { middleOf, type Row } from './row';
import type { Sizes } from './sizes';
import type { Area } from './texts';

export interface PlacedCause extends Placement {
  readonly process: ProcessId;
  readonly name: string;
}

interface Placement {
  readonly line: CauseLine;
  /** The upper left corner of its box. */
  readonly x: number;
  readonly y: number;
  /** What its card says above it. Null for a callout, which leaves the card as it is. */
  readonly heading: Heading | null;
  /** What the callout or the grown card takes of the sky. */
  readonly inSky: Area;
  /** Where a callout touches its card. */
  readonly tip: { readonly x: number; readonly y: number } | null;
}

interface Stage {
  readonly world: AnyWorld;
  readonly row: Row;
  readonly places: readonly Place[];
  readonly story: Story<ProtocolTypes>;
  readonly trace: AnyTrace;
  readonly sizes: Sizes;
  readonly measures: Measures;
}

/** A cause could answer an open question. In a run by hand, it would cover the messages that wait above the cards. */
export function usePlacedCause(cause: Cause | undefined, stage: Stage): PlacedCause | null {
  const words = useWords();
  return use(IsAsking) || cause === undefined || isByHand(stage.world) ? null : placeCause(cause, stage, words);
}

/** On its card if it is large enough there, or else in a callout. A dead process shows none. */
export function placeCause(cause: Cause, stage: Stage, words: Translate): PlacedCause | null {
  const { world, row, sizes, measures } = stage;
  const i = positionOf(world, cause.process);
  const [box, place, face] = [row.boxes[i], stage.places[i], facesIn(world, stage.story, stage.trace)[i]];
  if (box === undefined || place === undefined || face === undefined || isDown(place)) return null;
  const card = { box, row, sizes, place, face, words, before: null };
  const placement = onCard(cause, card, measures) ?? inCallout(cause, card, measures);
  return { ...placement, process: cause.process, name: nameIn(world, cause.process) };
}

/** The largest sizes, and the smallest that are still worth reading on a card. */
const fonts: Readonly<Record<Kind, readonly [most: CauseFonts, least: CauseFonts]>> = {
  projector: [
    { large: 44, small: 24 },
    { large: 32, small: 24 },
  ],
  laptop: [
    { large: 44, small: 17 },
    { large: 30, small: 15 },
  ],
  compact: [
    { large: 34, small: 17 },
    { large: 24, small: 15 },
  ],
  phone: [
    { large: 28, small: 15 },
    { large: 22, small: 15 },
  ],
};

function largestLine(
  cause: Cause,
  kind: Kind,
  words: Translate,
  room: Pick<CauseLine, 'width' | 'height'>,
): CauseLine | null {
  const [most, least] = fonts[kind];
  for (let small = most.small; small >= least.small; small -= 2)
    for (let large = most.large; large >= least.large; large -= 2) {
      const line = causeLine(cause, { large, small }, words);
      if (line.width <= room.width && line.height <= room.height) return line;
    }
  return null;
}

/** Between the box and what is around it. */
const inset = 6;

function onCard(cause: Cause, card: CardProps, { kind }: Measures): Placement | null {
  if (isUpright(card) || card.face.footer) return null;
  const [dial, { top, bottom }] = [dialOf(card), memoryOf(card)];
  const x = dial.x + dial.radius + inset;
  const room = { width: card.box.x + card.box.width - inset - x, height: bottom - top - 2 * inset };
  const line = largestLine(cause, kind, card.words, room);
  const heading = line && headingOf(card);
  if (line === null || heading === null) return null;
  const width = Math.min(room.width, line.width + line.large);
  const inSky = { x: middleOf(card.box), y: top - heading.rise / 2, width: card.box.width, height: heading.rise };
  return { line: { ...line, width, height: room.height }, x, y: top + inset, heading, inSky, tip: null };
}

function inCallout(cause: Cause, { box, row, words }: CardProps, measures: Measures): Placement {
  const { kind, margin, width, sky } = measures;
  const [, least] = fonts[kind];
  const bottom = row.top - least.small / 2;
  // It stands at the top of the sky, because every message starts and ends just above the cards.
  const room = { width: width - 2 * margin, height: (bottom - sky.top) * 0.7 };
  const shrunk = (): CauseLine => {
    const share = Math.min(1, room.width / causeLine(cause, least, words).width);
    return causeLine(cause, { large: least.large * share, small: least.small * share }, words);
  };
  const line = largestLine(cause, kind, words, room) ?? shrunk();
  const x = Math.max(margin, Math.min(middleOf(box) - line.width / 2, width - margin - line.width));
  const y = Math.min(sky.top + inset, bottom - line.height);
  const inSky = { x: x + line.width / 2, y: y + line.height / 2, width: line.width, height: line.height };
  return { line, x, y, heading: null, inSky, tip: { x: middleOf(box), y: row.top + 1 } };
}
