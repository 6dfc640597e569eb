import { createPage } from '../../page/create-page';
import { memoryOver } from '../../page/memory';
import { playerOf } from '../../player/player-fixture';
import { browserShelf } from '../../sharing/shelf';
import { fakeStorage } from '../../sharing/storage-fixture';
import { deskKeeper } from '../../study/desk-keeper';
import { createStudyStore, type StudyStore } from './study-store';

/** A tab that opens the study mode. It hears of other tabs only when the test calls `hear`. */
export function studyTab(
  local: Storage = fakeStorage(),
  session: Storage = fakeStorage(),
): { readonly store: StudyStore; hear(): void } {
  let hear = (): void => undefined;
  const store = createStudyStore(createPage(playerOf('---\nservers: 3\n---\n')), {
    keep: deskKeeper(browserShelf(() => local)),
    onChange: (callback) => {
      hear = callback;
    },
    tab: memoryOver(() => session),
    browser: memoryOver(() => local),
  });
  return { store, hear };
}
