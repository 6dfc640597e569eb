/** The sheets of the view Inside. Links and files contain these names. */
export const sheetNames = ['votes', 'requests', 'catch-up', 'start-up', 'sessions', 'watches'] as const;
export type SheetName = (typeof sheetNames)[number];

/** How a file names a sheet, after `view:` or `show`. */
export type SheetView = `inside ${SheetName}`;

export const sheetViews = sheetNames.map((name): SheetView => `inside ${name}`);

/** Null if the value names no sheet. */
export const readSheetView = (value: unknown): SheetView | null =>
  (typeof value === 'string' && sheetViews.find((each) => each === value.replace(/\s+/g, ' '))) || null;

export const expectedSheetView = `scenario.oneOf ${sheetViews.join(', ')}`;
