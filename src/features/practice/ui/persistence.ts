import type { StudyStore } from './study-store';

/**
 * Asks the browser not to delete the progress: Safari does that after seven days without a visit, and questions wait longer. Firefox
 * asks the user, so this waits for the first answer of a visit. An insecure page has no `manager`.
 */
export function askForPersistence(
  store: StudyStore,
  manager: Partial<Pick<StorageManager, 'persist' | 'persisted'>> | undefined,
): void {
  const note = async (answer: Promise<boolean> | undefined): Promise<void> => {
    const isGranted = (await answer?.catch(() => false)) ?? false;
    store.setState(({ isPersistent }) => ({ isPersistent: isPersistent === true || isGranted }));
  };
  void note(manager?.persisted?.());
  const stop = store.subscribe(({ progress }, before) => {
    if (progress.attempts.length <= before.progress.attempts.length) return;
    stop();
    void note(manager?.persist?.());
  });
}
