import { readSheetView, type SheetName, type SheetView, sheetNames } from '../contract/sheet-names';
import { type ViewName, viewNames } from './view-facts';

/** A view, perhaps with its sheet: `logs` or `inside votes`. */
export type NamedView = ViewName | SheetView;

/** How a link or the browser's storage says that the view is closed. */
export const noView = 'none';

export type LinkedView = NamedView | typeof noView;

/** Only the view, if it has no such sheet. */
export const withSheet = (view: ViewName, sheet: string | null | undefined): NamedView =>
  readSheetView(`${view} ${sheet}`) ?? view;

export const viewNameIn = (named: string | null): ViewName | null =>
  viewNames.find((name) => name === named?.split(' ')[0]) ?? null;

export const sheetNameIn = (named: string | null): SheetName | null =>
  sheetNames.find((name) => name === named?.split(' ')[1]) ?? null;
