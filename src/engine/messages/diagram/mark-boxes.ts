import { cutTo, textWidth } from '../../text/text-width';
import type { Draft } from './draft';
import { blankSize } from './row-size';
import { isOutcome, type PlacedMark } from './rows';
import { sizes } from './shapes';

export type MarkForm = Pick<PlacedMark, 'lines' | 'width'>;

/** One mark, or a bar of equal marks on neighbouring lanes. */
export interface MarkBox extends MarkForm {
  readonly x: number;
  readonly marks: readonly [PlacedMark, ...PlacedMark[]];
}

const formOf = (lines: readonly string[]): MarkForm => ({
  lines,
  width: Math.ceil(Math.max(...lines.map((line) => textWidth(line, sizes.smallFontSize, true)))) + 6,
});

/** A text in one line or two, the best first: within its column, or else short of the neighbouring lanes. */
export function markForms(
  { width, pitch, hasRoomToWrite }: Draft,
  { label, kind }: Pick<PlacedMark, 'label' | 'kind'>,
): readonly [MarkForm, ...MarkForm[]] {
  const text = cutTo(label.text, width - 12, sizes.smallFontSize, true);
  const one = formOf([text]);
  if (hasRoomToWrite) {
    const roomy = Math.min(width - 2, Math.max(blankSize.width, one.width + blankSize.number));
    return [isOutcome(kind) ? { ...one, width: roomy } : one];
  }
  if (one.width <= pitch - 2) return [one];
  const [two] = [...text.matchAll(/[ ，：、]/g)]
    .map(({ index }) => formOf([text.slice(0, index + 1).trim(), text.slice(index + 1)]))
    .sort((a, b) => a.width - b.width);
  if (two === undefined) return [one];
  const onlyTwoFit = (room: number): boolean => two.width <= room && one.width > room;
  return (onlyTwoFit(pitch - 2) && /[,，]/.test(text)) || onlyTwoFit(2 * pitch - 6) ? [two, one] : [one, two];
}

/** The left edge of something that must stay in the diagram. */
export const keptInside = ({ width }: Draft, x: number, size: number): number =>
  Math.max(1, Math.min(width - size - 1, x));

/** The boxes of a row, from left to right. */
export function markBoxes(draft: Draft, marks: readonly PlacedMark[]): readonly MarkBox[] {
  const groups: [PlacedMark, ...PlacedMark[]][] = [];
  for (const mark of [...marks].sort((a, b) => a.track.index - b.track.index)) {
    const left = groups.at(-1)?.at(-1);
    if (left?.label.fullText === mark.label.fullText && left.track.index === mark.track.index - 1)
      groups.at(-1)?.push(mark);
    else groups.push([mark]);
  }
  return groups.map((group) => {
    const [first] = group;
    const span = (group.at(-1) ?? first).track.x - first.track.x;
    const width = Math.max(first.width, span === 0 ? 0 : span + Math.min(40, draft.pitch - 6));
    const isWideEnough = first.lines.length > 1 && formOf([first.label.text]).width <= width;
    const x = keptInside(draft, first.track.x + (span - width) / 2, width);
    return { x, width, lines: isWideEnough ? [first.label.text] : first.lines, marks: group };
  });
}

export const areApart = (boxes: readonly MarkBox[]): boolean =>
  boxes.every(({ x, width }, i) => x + width + 2 <= (boxes[i + 1]?.x ?? Number.POSITIVE_INFINITY));
