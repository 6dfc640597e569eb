import type { PageStore } from '../page/contract';
import { memoryOver } from '../page/memory';
import { unsaved } from '../player/unsaved';
import { browserShelf } from '../sharing/shelf';
import { deskKeeper } from '../study/desk-keeper';
import { askForPersistence } from '../views/study/persistence';
import { createStudyStore, type StudyStore } from '../views/study/study-store';
import { onStorageChange } from './on-storage-change';

let only: StudyStore | null = null;

/** The store of the study mode and the course, over the storage of this browser. */
export function browserStudyStore(page: PageStore): StudyStore {
  only ??= storeOver(page);
  return only;
}

function storeOver(page: PageStore): StudyStore {
  const store = createStudyStore(page, {
    keep: deskKeeper(browserShelf(() => window.localStorage)),
    onChange: (callback) => onStorageChange(window, callback),
    tab: memoryOver(() => window.sessionStorage),
    browser: memoryOver(() => window.localStorage),
  });
  store.subscribe(() => unsaved.setState({ study: store.getState().unsaved !== null }));
  askForPersistence(store, window.navigator.storage);
  return store;
}
