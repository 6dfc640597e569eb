import { insideOf, type Sheet } from '../../../../ui/views/inside/sheet';
import type { TextFiles, Texts } from '../../../package';
import type { ZooKeeper } from '../../model/state';
import { catchUpSheet } from './catch-up/catch-up-sheet';
import { requestsSheet } from './requests/requests-sheet';
import { startUpSheet } from './start-up/start-up-sheet';

export const texts = (): TextFiles => import.meta.glob<Texts>('./*/words/*.json', { import: 'default' });

export const sheets: readonly Sheet<ZooKeeper>[] = [
  // votes
  requestsSheet,
  catchUpSheet,
  startUpSheet,
];

export const inside = insideOf({ sheets, sheetFor: () => null });
