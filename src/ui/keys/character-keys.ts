import { memoryOver } from '../../state/page/memory';
import { inEnglish, type KeyPress } from './key-press';

const memory = memoryOver(() => window.localStorage);
/** The choice on this page, which also holds if the storage is blocked. */
let chosen: boolean | null = null;

/** Whether single characters are shortcuts. Speech input and an unsteady hand can type them by accident. */
export const areCharacterKeysOn = (): boolean => chosen ?? memory.read('characterKeys') !== 'off';

export function setCharacterKeys(isOn: boolean): void {
  chosen = isOn;
  memory.write('characterKeys', isOn ? 'on' : 'off');
}

/** Whether a press would type a letter, a digit or a sign. */
export function isCharacterKey(press: KeyPress): boolean {
  const { key, ctrlKey, metaKey } = inEnglish(press);
  return /^\S$/.test(key) && !ctrlKey && !metaKey;
}
