import { insideOf, type Sheet } from '../../../../ui/views/inside/sheet';
import type { TextFiles, Texts } from '../../../package';
import type { ZooKeeper } from '../../model/state';

export const texts = (): TextFiles => import.meta.glob<Texts>('./*/words/*.json', { import: 'default' });

export const sheets: readonly Sheet<ZooKeeper>[] = [
  // votes
  // requests
  // catch-up, start-up
];

export const inside = insideOf({ sheets, sheetFor: () => null });
