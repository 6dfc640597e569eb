import { browserShelf } from '../../../engine/sharing/shelf';
import { unsaved } from '../../../state/player/unsaved';
import { onStorageChange } from '../../../ui/on-storage-change';
import { createLectureStore, type LectureStore } from './lecture-store';

let only: LectureStore | null = null;

/** The store of the user's lectures, over the storage of this browser. */
export function browserLectureStore(window: Window): LectureStore {
  only ??= storeOver(window);
  return only;
}

function storeOver(window: Window): LectureStore {
  const store = createLectureStore(browserShelf(() => window.localStorage));
  onStorageChange(window, store.getState().refresh);
  store.subscribe(({ refused }) => unsaved.setState({ lecture: Object.keys(refused).length > 0 }));
  // Safari deletes the data of a page after seven days without a visit. An insecure page has no `storage`.
  const stop = store.subscribe(({ drafts }) => {
    if (Object.keys(drafts).length === 0) return;
    stop();
    void window.navigator.storage?.persist?.().catch(() => false);
  });
  return store;
}
