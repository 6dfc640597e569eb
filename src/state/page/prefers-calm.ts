/** Whether the user prefers less motion. */
export const prefersCalm = (): boolean => calm().matches;

export function listenToCalm(listener: () => void): () => void {
  calm().addEventListener('change', listener);
  return () => calm().removeEventListener('change', listener);
}

let calmList: MediaQueryList | null = null;

/** Every frame asks for the list, so create it once. */
function calm(): MediaQueryList {
  calmList ??= window.matchMedia('(prefers-reduced-motion: reduce)');
  return calmList;
}
