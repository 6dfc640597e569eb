import { type Design, designs, type LayoutKind, pageSizes } from './designs';
import { heightsOf, totalOf } from './heights-of';
import type { Parts, RunBox } from './parts';

const zoomedWidth = 600;
/** The width that a projector's card needs for words of full size, and the width beyond which it is half empty. */
const [fullCardWidth, roomyCardWidth] = [240, 310];
const largestZoom = 1.35;

/** The design of a kind, adapted to the box and to what it must show. */
export function designFor(kind: LayoutKind, box: RunBox, parts: Parts): Design {
  const design = designs[kind];
  const { messages } = design;
  // In a frame or a wide window, a higher sky would push the claim out of sight.
  if (kind === 'phone' && (box.width >= zoomedWidth || parts.controls === 'slider'))
    return { ...design, messages: { ...messages, most: messages.usual } };
  if (kind === 'laptop' && parts.shortcuts) return forPlay(design, box, parts);
  if (parts.isViewTheStage) return { ...design, shortcuts: { ...design.shortcuts, isOwnRow: true } };
  if (parts.claim) return design;
  const sized = kind === 'projector' ? forCards(design, box, parts) : design;
  const wanted = parts.hasExtraRow ? withExtraRow(sized) : sized;
  if (box.height === undefined || parts.view) return wanted;
  // In a low box, the stage is enlarged less.
  const share = Math.min(1, box.height / totalOf(heightsOf(wanted, parts, undefined)));
  return { ...wanted, stageZoom: Math.max(1, share * wanted.stageZoom) };
}

/** Above the claim: a gap to the header, or the line of a question. */
const [headerGap, questionLine] = [14, 36];
/** In a lower box, that gap would cost the view some of its height. */
const lowestWithGap = 730;

function forPlay(usual: Design, box: RunBox, { isAsked }: Parts): Design {
  const caption = isAsked ? questionLine : (box.height ?? 0) < lowestWithGap ? 0 : headerGap;
  const design: Design = { ...usual, captionRise: 8, heights: { ...usual.heights, caption } };
  if (!isTall(box)) return design;
  return { ...design, heights: { ...design.heights, quorum: 56 }, shortcuts: { ...design.shortcuts, isOwnRow: true } };
}

/** A run in such a box is enlarged, which leaves too little width for the tally and the buttons in one line. */
const isTall = ({ width, height = 0 }: RunBox): boolean => height > 0.59 * width;

/** An audience must read the cards. So they stand upright in a narrow box, and grow if they are alone in a large one. */
function forCards(design: Design, { width, height }: RunBox, { cardCount, view }: Parts): Design {
  if (cardCount === undefined) return design;
  const each = width / cardCount;
  if (width < pageSizes.projector.width && each < fullCardWidth)
    return { ...designs.projectorHalf, kind: design.kind, margin: design.margin };
  if (height === undefined || view) return design;
  return { ...design, stageZoom: Math.max(1, Math.min(largestZoom, each / roomyCardWidth)) };
}

function withExtraRow(design: Design): Design {
  const { card } = design.stage;
  return { ...design, stage: { ...design.stage, card: { ...card, memory: (card.memory * 4) / 3 } } };
}
