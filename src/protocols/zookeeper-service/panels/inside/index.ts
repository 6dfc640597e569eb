import { insideOf, type Sheet } from '../../../../ui/panels/sheet';
import type { TextFiles, Texts } from '../../../package';
import { clientSheets, sheets as ensembleSheets, texts as ensembleTexts } from '../../../zookeeper/panels/inside';
import type { Service } from '../../model/state';
import { onServers } from './on-servers';
import { requestsSheet } from './requests/requests-sheet';
import { sessionsSheet } from './sessions/sessions-sheet';
import { sheetFor } from './sheet-for';
import { startUpSheet } from './start-up-sheet';
import { watchesSheet } from './watches/watches-sheet';

export { sheetCatalogue as catalogueOf } from '../../../../ui/views/inside/load-inside';

export const texts = (): TextFiles => ({
  ...ensembleTexts(),
  ...import.meta.glob<Texts>('./*/words/*.json', { import: 'default' }),
});

const own: readonly Sheet<Service>[] = [requestsSheet, startUpSheet, sessionsSheet, watchesSheet];

/** A sheet of the service takes the place of ZooKeeper's with the same id. */
const sheets = new Map([...ensembleSheets.map(onServers), ...own].map((sheet) => [sheet.id, sheet]));

export const inside = insideOf({ sheets: [...sheets.values()], clientSheets, sheetFor });
