import { longestLesson } from '../../../engine/lessons/lesson';
import { fromBase64Url, toBase64Url } from '../../../engine/sharing/base64url';
import { deflate, inflate } from '../../../engine/sharing/deflate';

/** The whole file of a lecture, for a link. */
export const packLecture = (text: string): string => toBase64Url(deflate(text));

/** A character has at most three bytes. */
export const largestLecture = 3 * longestLesson;

/** Null if the link is damaged or cut off. */
export function unpackLecture(code: string): string | null {
  const bytes = fromBase64Url(code);
  const read = bytes && inflate(bytes, largestLecture);
  return read?.ok ? read.text : null;
}
