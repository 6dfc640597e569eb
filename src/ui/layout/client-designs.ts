import type { Box } from './box';

/** The sizes of the client. Its heights count from the lower edge of the cards. */
export interface ClientDesign {
  readonly height: number;
  /** Where its wire runs across. */
  readonly wire: number;
  readonly card: { readonly top: number; readonly height: number; readonly padding: number };
  /** Widths, each with its gap. Those of the name and of Write are 0 if it has none. */
  readonly name: number;
  readonly write: number;
  /** What Read adds to the width of Write, and how much of that the room beside the card gives up. */
  readonly read: { readonly width: number; readonly fromBeside: number };
  readonly receipt: number;
  /** The room for the tag and the outage. With 0, they stand below the card. */
  readonly beside: number;
  readonly mostReceipts: number;
  readonly font: number;
}

const laptop: ClientDesign = {
  height: 124,
  wire: 17,
  card: { top: 34, height: 56, padding: 5 },
  name: 76,
  write: 98,
  read: { width: 44, fromBeside: 0 },
  receipt: 147,
  beside: 0,
  mostReceipts: 3,
  font: 18,
};

export const clientDesigns: Readonly<Record<'laptop' | 'low' | 'projector' | 'phone', ClientDesign>> = {
  laptop,
  low: { ...laptop, height: 88, wire: 14, card: { ...laptop.card, top: 27 }, beside: 160, mostReceipts: 2 },
  projector: {
    height: 78,
    wire: 8,
    card: { top: 16, height: 59, padding: 3 },
    name: 96,
    write: 0,
    read: { width: 0, fromBeside: 0 },
    receipt: 184,
    beside: 220,
    mostReceipts: 1,
    font: 24,
  },
  phone: {
    height: 66,
    wire: 13,
    card: { top: 20, height: 46, padding: 3 },
    name: 50,
    write: 72,
    read: { width: 24, fromBeside: 24 },
    receipt: 106,
    beside: 112,
    mostReceipts: 1,
    font: 14,
  },
};

export const withRead = (design: ClientDesign): ClientDesign => ({
  ...design,
  write: design.write + design.read.width,
  beside: design.beside - design.read.fromBeside,
});

export const clientWidth = ({ card, name, write, receipt, beside }: ClientDesign, receipts: number): number =>
  card.padding + name + write + receipts * receipt + beside;

/** Older receipts give way, and then the name, unless it is the button that chooses the server. */
export function fittedClient(design: ClientDesign, width: number, keepsName = false): ClientDesign {
  const fitting = Math.floor((width - clientWidth(design, 0)) / design.receipt);
  if (fitting < 1) return { ...design, name: keepsName ? design.name : 0, mostReceipts: 1 };
  return { ...design, mostReceipts: Math.min(design.mostReceipts, fitting) };
}

const writeHeight = 40;

/** Where Write stands in the box of a client. */
export const writeBox = ({ card, name, write }: ClientDesign, { left, top }: Box): Box => ({
  left: left + card.padding + name,
  top: top + card.top + (card.height - writeHeight) / 2,
  width: write - card.padding,
  height: writeHeight,
});
