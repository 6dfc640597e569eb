import { insideOf, type Sheet } from '../../../../ui/views/inside/sheet';
import type { TextFiles, Texts } from '../../../package';
import type { ZooKeeper } from '../../model/state';
import { requestsSheet } from './requests/requests-sheet';

export const texts = (): TextFiles => import.meta.glob<Texts>('./*/words/*.json', { import: 'default' });

export const sheets: readonly Sheet<ZooKeeper>[] = [
  // votes
  requestsSheet,
  // catch-up, start-up
];

export const inside = insideOf({ sheets, sheetFor: () => null });
