import { useEffect } from 'react';
import { create } from 'zustand';

const useIsRequested = create<boolean>()(() => false);

/** Opens the answers from outside their view, which may not have loaded yet. */
export const requestAnswers = (): void => useIsRequested.setState(true, true);

/** Takes such a request, once. */
export function useAnswersRequest(setOpen: (isOpen: boolean) => void): void {
  const isRequested = useIsRequested();
  useEffect(() => {
    if (!isRequested) return;
    setOpen(true);
    useIsRequested.setState(false, true);
  }, [isRequested, setOpen]);
}
