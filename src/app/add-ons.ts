import { addTextSource, loadTexts, textSourceOf } from '../i18n/load-texts';
import type { CompiledCatalogue } from '../i18n/translator';
import type { PageStore } from '../page/contract';
import type { LessonOffer } from '../views/course/use-course';
import type { Overview } from '../views/inspector/panel';

/** What `page/index.tsx` of a folder in `src/add-ons` exports as `addOn`. It loads just after the stage, so it must stay small. */
export interface AddOn {
  /** The search finds it, and it stands among the tabs of the checker. */
  readonly dialog: Overview;
  /** The text of that tab. */
  readonly tabId: string;
  /** The address of the dialog. */
  readonly hash: `#${string}`;
  readonly offer: LessonOffer;
  /** Opens files that the user has dropped or chosen, if they are of its kind. Returns whether it did. */
  takeFiles(page: PageStore, files: readonly File[]): Promise<boolean>;
  /** The page calls it once, when it can open dialogs. */
  listen(document: Document, page: PageStore): void;
}

export const addOns: readonly AddOn[] = Object.values(
  import.meta.glob<AddOn>('../add-ons/*/page/index.tsx', { import: 'addOn', eager: true }),
);

const files = import.meta.glob<CompiledCatalogue[string]>('../add-ons/*/words/*.json', { import: 'default' });
const texts = textSourceOf(files, (path) => `${path.split('/')[2]}-add-on`);

/** The add-ons, once their texts have loaded. */
export async function loadAddOns(page: PageStore): Promise<readonly AddOn[]> {
  addTextSource(texts);
  await loadTexts(page.getState().language);
  return addOns;
}
