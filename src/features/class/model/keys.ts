import { alphabet } from '../../../engine/text/base-32';
import { halfWidth } from '../../../engine/text/typed-signs';

/** A key has 100 bits. The lecturer's secret, the id of a room and the token of a phone are keys. */
export const keyLength = 20;
const codeLength = 6;

export const keyPattern = new RegExp(`^[${alphabet}]{${keyLength}}$`);
export const codePattern = new RegExp(`^[${alphabet}]{${codeLength}}$`);

/** The key for at least `keyLength` random bytes. */
export const keyFrom = (bytes: Uint8Array): string =>
  Array.from(bytes.subarray(0, keyLength), (byte) => alphabet[byte % alphabet.length]).join('');

/** Unlike `crypto.subtle` and `randomUUID`, this works over plain http. */
export const newKey = (): string => keyFrom(crypto.getRandomValues(new Uint8Array(keyLength)));

/** The short code that students type is the beginning of the room's id. */
export const codeOf = (room: string): string => room.slice(0, codeLength);

export const shownCode = (room: string): string => `${room.slice(0, 3)} ${room.slice(3, codeLength)}`;

/** The code or the id in what a student has typed or scanned. Null if it is neither. */
export function readRoom(typed: string): string | null {
  const text = halfWidth(typed).toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
  return codePattern.test(text) || keyPattern.test(text) ? text : null;
}
