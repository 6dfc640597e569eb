import { type JSX, type ReactNode, Suspense, startTransition, useEffect, useReducer } from 'react';

/** `late` and `lateData` call these when a download has arrived. */
export const arrivalListeners = new Set<() => void>();

interface AwaitedProps {
  readonly fallback: ReactNode;
  readonly children: ReactNode;
}

/** A `Suspense` that ends as soon as the download does. React alone keeps each fallback for at least 300 ms. */
export function Awaited({ fallback, children }: AwaitedProps): JSX.Element {
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  return <Suspense fallback={<Listening onArrival={renderAgain}>{fallback}</Listening>}>{children}</Suspense>;
}

function Listening({ onArrival, children }: { readonly children: ReactNode; onArrival(): void }): ReactNode {
  useEffect(() => {
    const listener = (): void => startTransition(onArrival);
    arrivalListeners.add(listener);
    // It may have arrived since React rendered the fallback.
    listener();
    return () => void arrivalListeners.delete(listener);
  }, [onArrival]);
  return children;
}
