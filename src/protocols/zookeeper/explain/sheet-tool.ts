import type { Tool } from '../../../engine/contract/search-hints';
import type { SheetName } from '../../../engine/contract/sheet-names';

/** A sheet of the view Inside, as the search finds it. The phrases have commas between them. */
export const sheetTool = (name: SheetName, run: string, phrases: string): Tool => ({
  id: `overview-inside-${name}`,
  sheet: { name, run },
  labelId: `zookeeper.sheet.${name}.title`,
  aboutId: `zookeeper.sheet.${name}.about`,
  nameIds: ['zookeeper.name.zookeeper'],
  phrases: phrases.split(', '),
  isSecond: true,
});
