import { useEffect, useRef, useState } from 'react';
import { notFetched } from '../hooks/failed-downloads';

export interface WhenLoaded {
  readonly isLoading: boolean;
  whenLoaded<Data>(download: Promise<Data>, act: (data: Data) => void): void;
}

/** For a click that needs a download. It does not act if the user has left the view, or has chosen something else by then. */
export function useWhenLoaded(): WhenLoaded {
  const wanted = useRef<Promise<unknown> | null>(null);
  const [state, setState] = useState<'idle' | 'loading' | Error>('idle');
  useEffect(
    () => () => {
      wanted.current = null;
    },
    [],
  );
  // The boundary of this part offers to try again.
  if (state instanceof Error) throw state;
  const whenLoaded: WhenLoaded['whenLoaded'] = (download, act) => {
    wanted.current = download;
    setState('loading');
    download.then(
      (data) => {
        if (wanted.current !== download) return;
        setState('idle');
        act(data);
      },
      (error: unknown) => wanted.current === download && setState(notFetched(error)),
    );
  };
  return { isLoading: state === 'loading', whenLoaded };
}
