import type { JSX } from 'react';
import type { Receipt } from '../../engine/contract/receipt';
import type { Translate } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import type { Instant } from '../../engine/kernel/ids';
import { heardText } from '../../engine/story/receipts';
import { textWidth } from '../../engine/text/text-width';
import type { ClientDesign } from '../layout/client-designs';
import { answerText, type ClientFacts, currentReceipts, type Note, noteOf } from './client-facts';
import { placeReceipts, receiptGap, type Slot } from './place-receipts';
import { HeardLine, Label, Slip, signWidth, Tag, tagWidth } from './receipt-marks';

interface ClientCardProps {
  readonly facts: ClientFacts;
  readonly design: ClientDesign;
  /** That of its box. */
  readonly width: number;
  readonly now: Instant;
  readonly hasName: boolean;
}

/** The room for the number of an outage, in ems. */
const valueWidth = 3.7;

/** The receipts have what the client knows. What is true stands behind them. */
export function ClientCard({ facts, design, width, now, hasName }: ClientCardProps): JSX.Element {
  const t = useWords();
  const { line, font, name, write } = design;
  const [gap, room] = [receiptGap * font, width - name - write];
  const receipts = facts.isInRow ? [] : currentReceipts(facts.receipts);
  const note = noteOf(facts, now, t);
  const newest = receipts.at(-1);
  const tag = newest ? tagWidth(newest, font, t) : 0;
  const label = note === null ? 0 : textWidth(note.label, font) + (tag ? valueWidth * font : 1);
  const slots = placeReceipts(receipts, { width: room, font, kept: (tag || label) && Math.max(tag, label) + gap }, t);
  const last = slots.at(-1);
  const end = (last ? last.x + last.width : 0) + gap;
  // The outage stands below the tag if it has no room behind it.
  const rise = tag && note && end + tag + gap + label > room ? line.height / 4 : 0;
  const noteLeft = end + (tag && !rise ? tag + gap : 0);
  const tagHeight = Math.min(26, 1.5 * font);
  return (
    <g transform={`translate(${name + write} ${line.top + line.height / 2})`}>
      {hasName && <Label text={t('story.client')} x={-name - write} y={0} font={font} room={name} isBold />}
      {slots.map((slot) => (
        <g key={slot.x}>
          <ReceiptSlot slot={slot} design={design} />
          <Tag
            receipt={slot.receipt}
            x={slot.x + slot.width + gap}
            y={-tagHeight / 2 - (slot === last ? rise : 0)}
            width={Math.min(tagWidth(slot.receipt, font, t), room - slot.x - slot.width - gap)}
            height={tagHeight}
            font={font}
          />
        </g>
      ))}
      {note && <NoteLines note={note} x={noteLeft} y={rise} room={room - noteLeft} font={font} canWrap={!rise} />}
    </g>
  );
}

function ReceiptSlot({ slot, design }: { readonly slot: Slot; readonly design: ClientDesign }): JSX.Element {
  const t = useWords();
  const { x, width, receipt, isStacked } = slot;
  const { line, font } = design;
  const [gap, name] = [receiptGap * font, t(receipt.name)];
  const [height, half] = isStacked ? [line.height - 4, 0.58 * font] : [1.8 * font, 0];
  const first = { x: x + gap, room: width - 2 * gap, font };
  const indent = isStacked ? 0 : textWidth(name, font) + gap;
  const second = { x: first.x + indent, room: first.room - indent, font };
  return (
    <g data-testid="receipt" data-heard={receipt.heard}>
      <Slip receipt={receipt} x={x} y={-height / 2} width={width} height={height} rx="7" />
      <Label {...first} text={name} y={-half} fill="var(--ink-2)" />
      <HeardLine {...second} heard={receipt.heard} text={fittingAnswer(receipt, second, t)} y={half} />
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
  const fits = textWidth(label, font) + valueWidth * font <= room;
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
