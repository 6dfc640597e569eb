import { insideOf, type ListedSheet, type Sheet } from '../../../../ui/panels/sheet';
import type { TextFiles, Texts } from '../../../package';
import type { ZooKeeper } from '../../model/state';
import { catchUpSheet } from './catch-up/catch-up-sheet';
import { requestsSheet } from './requests/requests-sheet';
import { sheetFor } from './sheet-for';
import { startUpSheet } from './start-up/start-up-sheet';
import { VotesSheet } from './votes/votes-sheet';

export { sheetCatalogue as catalogueOf } from '../../../../ui/views/inside/load-inside';

export const texts = (): TextFiles => import.meta.glob<Texts>('./*/words/*.json', { import: 'default' });

export const sheets: readonly Sheet<ZooKeeper>[] = [
  { id: 'votes', labelId: 'zookeeper.sheet.votes', Drawing: VotesSheet },
  requestsSheet,
  catchUpSheet,
  startUpSheet,
];

export const clientSheets: readonly ListedSheet[] = [
  { id: 'sessions', labelId: 'zookeeper.sheet.sessions' },
  { id: 'watches', labelId: 'zookeeper.sheet.watches' },
];

export const inside = insideOf({ sheets, clientSheets, sheetFor });
