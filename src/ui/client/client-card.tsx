import type { JSX } from 'react';
import type { Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import type { Instant } from '../../engine/kernel/ids';
import { heardText, tagOf } from '../../engine/story/receipts';
import { textWidth } from '../../engine/text/text-width';
import { type ClientDesign, clientWidth } from '../layout/client-designs';
import { answerText, type ClientFacts, type Note, noteOf } from './client-facts';
import { placeReceipts, type Slot } from './place-receipts';
import { HeardLine, Label, Slip, signWidth, Tag, tagWidth } from './receipt-marks';

interface ClientCardProps {
  readonly facts: ClientFacts;
  readonly design: ClientDesign;
  /** That of its box. */
  readonly width: number;
  readonly now: Instant;
  readonly hasName: boolean;
}

/** Between the card and what stands beside it. */
const gap = 8;
/** Below the card, the outage ends before the first tag. */
const [noteInset, noteWidth] = [11, 168];

/** The card has what the client knows. What is true stands outside it. */
export function ClientCard({ facts, design, width, now, hasName }: ClientCardProps): JSX.Element {
  const t = useWords();
  const { card, font, beside, name } = design;
  const { receipts, isInRow } = facts;
  const slots = isInRow ? [] : placeReceipts(receipts, design, t);
  const end = clientWidth(design, isInRow ? 0 : design.mostReceipts) - beside;
  const note = noteOf(facts, isInRow ? receipts.length : slots.filter(({ receipt }) => receipt).length, now, t);
  const newest = isInRow ? undefined : receipts.at(-1);
  const [middle, below, quarter] = [card.top + card.height / 2, card.top + card.height + 3, card.height / 4];
  const outside = { x: end + gap, room: width - end - gap, font };
  const hasTag = newest !== undefined && tagOf(newest) !== null;
  const firstTag = slots.find(({ receipt }) => receipt && tagOf(receipt))?.x ?? width;
  const tagAt = (receipt: Receipt, slot: Slot): JSX.Element => {
    const tag = { receipt, font, x: slot.x, width: slot.width, height: Math.min(26, 1.6 * font) };
    if (beside === 0) return <Tag {...tag} y={below} points="up" />;
    // Beside the card, only the last slot has a neighbour.
    if (slot !== slots.at(-1)) return <Tag {...tag} y={card.top - 24} height={23} points="down" />;
    const y = middle - tag.height / 2 - (note === null ? 0 : quarter);
    return (
      <Tag {...tag} x={outside.x} y={y} width={Math.min(outside.room, tagWidth(receipt, font, t))} points="left" />
    );
  };
  return (
    <>
      {!isInRow && <rect y={card.top} width={end} height={card.height} rx={card.padding + 7} fill="var(--hair)" />}
      {!isInRow && hasName && name > 0 && (
        <Label
          text={t('story.client')}
          x={(card.padding + name) / 2}
          y={middle}
          font={font + 2}
          room={name - 4}
          textAnchor="middle"
          isBold
        />
      )}
      {slots.map((slot) => (
        <g key={slot.x}>
          <ReceiptSlot slot={slot} design={design} />
          {slot.receipt && tagAt(slot.receipt, slot)}
        </g>
      ))}
      {note === null ? null : beside === 0 && !isInRow ? (
        <NoteLines
          note={note}
          x={Math.min(noteInset, firstTag - noteWidth)}
          y={below + 13}
          room={noteWidth - 4}
          font={font}
        />
      ) : (
        <NoteLines note={note} {...outside} y={hasTag ? middle + quarter + 2 : middle} canWrap={!hasTag} />
      )}
    </>
  );
}

function ReceiptSlot({ slot, design }: { readonly slot: Slot; readonly design: ClientDesign }): JSX.Element {
  const t = useWords();
  const { x, width, receipt } = slot;
  const { card, font } = design;
  const frame = { x, y: card.top + card.padding, width, height: card.height - 2 * card.padding, rx: 7 };
  if (receipt === null) return <rect {...frame} fill="var(--paper)" opacity="0.35" />;
  const line = { x: x + 0.5 * font, room: width - 0.8 * font, font };
  const [middle, half] = [card.top + card.height / 2, 0.23 * frame.height];
  return (
    <g data-testid="receipt" data-heard={receipt.heard}>
      <Slip receipt={receipt} {...frame} />
      <Label {...line} text={t(receipt.name)} y={middle - half} fill="var(--ink-2)" />
      <HeardLine {...line} heard={receipt.heard} text={fittingAnswer(receipt, line, t)} y={middle + half} />
    </g>
  );
}

/** The first letters of an error say nothing, unlike those of a value. */
function fittingAnswer(receipt: Receipt, { room, font }: Record<'room' | 'font', number>, t: Translate): string {
  const whole = answerText(receipt, t);
  const fits = textWidth(whole, font, true) + signWidth * font <= room;
  if (fits || receipt.heard !== 'refused') return whole;
  // The error of a stale read is the old data.
  return receipt.fate?.type === 'stale' ? (receipt.answer ?? '') : t(heardText(receipt.heard));
}

interface NoteLinesProps extends Readonly<Record<'x' | 'y' | 'room' | 'font', number>> {
  readonly note: Note;
  readonly canWrap?: boolean;
}

/** A number that counts must not move its label, so the label alone decides how many lines there are. */
function NoteLines({ note: { label, value, isRed }, x, y, room, font, canWrap }: NoteLinesProps): JSX.Element {
  const fits = textWidth(label, font) + 3.7 * font <= room;
  const isWrapped = canWrap && !fits;
  const size = fits || isWrapped ? font : font - 2;
  const [half, space] = [isWrapped ? 0.58 * font : 0, label.endsWith('：') ? -0.3 * size : 0.25 * size];
  const labelRoom = isWrapped
    ? room
    : Math.min(textWidth(label, size) + 0.1, room + 4 - space - textWidth(value, size, true));
  return (
    <g data-testid="outage" fill={isRed ? 'var(--bad)' : undefined}>
      <Label text={label} x={x} y={y - half} font={size} room={labelRoom} fill={isRed ? undefined : 'var(--ink-2)'} />
      <Label text={value} x={isWrapped ? x : x + labelRoom + space} y={y + half} font={size} isBold />
    </g>
  );
}
