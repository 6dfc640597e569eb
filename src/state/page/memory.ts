import type { Language } from '../player/contract';
import type { Theme } from './contract';

/** Settings that the browser keeps between visits. */
export interface Memory {
  read(key: string): string | null;
  write(key: string, value: string): void;
}

/** Saves settings in the browser's storage. If that is blocked or full, the page forgets them. */
export function memoryOver(storage: () => Pick<Storage, 'getItem' | 'setItem'>): Memory {
  return {
    read: (key) => {
      try {
        return storage().getItem(`ensemble.${key}`);
      } catch {
        return null;
      }
    },
    write: (key, value) => {
      try {
        storage().setItem(`ensemble.${key}`, value);
      } catch {
        // The user has blocked storage. Do not show an error each time.
      }
    },
  };
}

/** The view that the user has chosen last, or `none`. */
export const viewKey = 'view';

export const noMemory: Memory = { read: () => null, write: () => undefined };

export function rememberedLanguage(memory: Memory): Language | null {
  const language = memory.read('language');
  return language === 'en' || language === 'zh-CN' ? language : null;
}

export function rememberedTheme(memory: Memory): Theme {
  const theme = memory.read('theme');
  return theme === 'light' || theme === 'dark' ? theme : 'system';
}
