import { createContext, use, useEffect, useEffectEvent } from 'react';

/** Whether the header opens the key of this run. Otherwise the quorum's line has a button for it. */
export const IsKeyInHeader = createContext(false);

const listeners = new Set<() => void>();

export function requestKey(): void {
  for (const listener of listeners) listener();
}

export function useKeyRequests(showKey: () => void): void {
  const isListening = use(IsKeyInHeader);
  const onRequest = useEffectEvent(showKey);
  useEffect(() => {
    const listener = (): void => onRequest();
    if (isListening) listeners.add(listener);
    return () => void listeners.delete(listener);
  }, [isListening]);
}
