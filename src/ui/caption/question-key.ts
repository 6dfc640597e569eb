import type { Question } from '../../engine/contract/describe';

/** Identifies a question across steps, so that an open answer stays open while the run plays. */
export function questionKey({ kind, about }: Question): string {
  const { type, ...parts } = about;
  return [kind, type, ...Object.values(parts)].join(' ');
}
