import type { Theme } from '../state/page/contract';

/** The chosen theme, or the system's. */
export function themeSeen(theme: Theme, prefersDark: Pick<MediaQueryList, 'matches'>): 'light' | 'dark' {
  const system = prefersDark.matches ? 'dark' : 'light';
  return theme === 'system' ? system : theme;
}
