import type { Box } from './box';
import type { Design } from './designs';
import { hasClientRow } from './heights-of';
import { hasShortcuts, type PartName, type Parts } from './parts';

type Boxes = Readonly<Record<PartName, Box>>;

/** The room for a receipt and its tag beside a tally or an answer, in ems. */
const receiptWidths = { besideTally: 17, besideAnswer: 12 };

/** Divides the line below the cards among the tally, the client and the buttons, unless these have rows of their own. */
export function shareQuorumLine(rows: Boxes, design: Design, parts: Parts): Boxes {
  const boxes = hasShortcuts(parts) ? withShortcuts(rows, design) : rows;
  if (!parts.client || hasClientRow(design, parts)) return boxes;
  const { name, write, font } = design.client;
  const line = rows.quorum;
  if (design.kind !== 'laptop') {
    // On a projector, the client and the buttons take turns.
    const client = rightEnd(line, name + write + receiptWidths.besideTally * font);
    return { ...boxes, client, quorum: endingBefore(boxes.quorum, client) };
  }
  // A laptop has its tally in the corner. Only an answer needs this line, and it replaces the buttons.
  const width = parts.isAsked
    ? name + write + receiptWidths.besideAnswer * font
    : boxes.quorum.width - design.shortcuts.history;
  const quorum = rightEnd(line, line.width - width);
  return parts.isAsked
    ? { ...rows, client: { ...line, width }, quorum }
    : { ...boxes, client: { ...line, width }, quorum: endingBefore(quorum, boxes.shortcuts) };
}

function withShortcuts(rows: Boxes, { shortcuts: { isOwnRow, width } }: Design): Boxes {
  const shortcuts = rightEnd(isOwnRow ? rows.shortcuts : rows.quorum, width);
  return { ...rows, shortcuts, quorum: isOwnRow ? rows.quorum : endingBefore(rows.quorum, shortcuts) };
}

function rightEnd(row: Box, wanted: number): Box {
  const width = Math.min(row.width, wanted);
  return { ...row, left: row.left + row.width - width, width };
}

const endingBefore = (box: Box, { left }: Box): Box => ({ ...box, width: Math.min(box.width, left - box.left) });
