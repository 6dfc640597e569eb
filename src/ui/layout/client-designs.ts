import type { Box } from './box';

/** The sizes of the client. Its heights count from the lower edge of the cards. */
export interface ClientDesign {
  readonly height: number;
  /** Where its wire runs across. */
  readonly wire: number;
  /** The line with its name, its buttons and its receipts. */
  readonly line: { readonly top: number; readonly height: number };
  /** Widths, each with its gap. That of Write is 0 if it has none. The receipts get the rest of the box. */
  readonly name: number;
  readonly write: number;
  /** What the name gains as a button that chooses the server, and what Read adds to Write. */
  readonly read: { readonly name: number; readonly write: number };
  readonly font: number;
}

export const clientDesigns: Readonly<Record<'laptop' | 'projector' | 'phone', ClientDesign>> = {
  laptop: {
    height: 88,
    wire: 17,
    line: { top: 30, height: 52 },
    name: 64,
    write: 104,
    read: { name: 62, write: 46 },
    font: 18,
  },
  projector: {
    height: 78,
    wire: 8,
    line: { top: 16, height: 59 },
    name: 84,
    write: 0,
    read: { name: 0, write: 0 },
    font: 24,
  },
  phone: {
    height: 66,
    wire: 13,
    line: { top: 19, height: 44 },
    name: 52,
    write: 76,
    read: { name: 0, write: 24 },
    font: 14,
  },
};

export const withRead = (design: ClientDesign): ClientDesign => ({
  ...design,
  name: design.name + design.read.name,
  write: design.write + design.read.write,
});

const [writeHeight, writeGap] = [40, 4];

/** Where Write stands in the box of a client. */
export const writeBox = ({ line, name, write }: ClientDesign, { left, top }: Box): Box => ({
  left: left + name,
  top: top + line.top + (line.height - writeHeight) / 2,
  width: write - writeGap,
  height: writeHeight,
});
