import type { Theme } from '../state/page/contract';

export const prefersDark = '(prefers-color-scheme: dark)';
export const forcedColours = '(forced-colors: active)';

/** The chosen theme, or the system's. Forced colours replace the background but not the drawings, so these must follow the system. */
export function themeSeen(theme: Theme, window: Pick<Window, 'matchMedia'>): 'light' | 'dark' {
  const system = window.matchMedia(prefersDark).matches ? 'dark' : 'light';
  return theme === 'system' || window.matchMedia(forcedColours).matches ? system : theme;
}
