const query = '(prefers-reduced-motion: reduce)';

/** Whether the user prefers less motion. */
export const prefersCalm = (): boolean => calm().matches;

export function listenToCalm(listener: () => void): () => void {
  // Chromium reports no change of a list that somebody has read since that change. So nobody reads this one.
  const list = window.matchMedia(query);
  list.addEventListener('change', listener);
  return () => list.removeEventListener('change', listener);
}

let calmList: MediaQueryList | null = null;

/** Every frame asks for the list, so create it once. */
function calm(): MediaQueryList {
  calmList ??= window.matchMedia(query);
  return calmList;
}
