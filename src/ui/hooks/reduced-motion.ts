import { useSyncExternalStore } from 'react';
import { listenToCalm, prefersCalm } from '../../state/page/prefers-calm';

/** Whether the user prefers less motion. */
export const useReducedMotion = (): boolean => useSyncExternalStore(listenToCalm, prefersCalm, () => false);
