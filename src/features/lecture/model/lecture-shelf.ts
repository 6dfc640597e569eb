import * as v from 'valibot';
import type { Shelf } from '../../../engine/sharing/shelf';
import { type Stored, stored, troubleOf } from '../../../engine/sharing/stored';
import { referencesIn } from './stored-text';

const recordSchema = v.looseObject({
  format: v.literal('ensemble-lecture'),
  /** In version 2, the text refers to stored pictures. */
  version: v.picklist([1, 2]),
  title: v.record(v.string(), v.string()),
  /** Its file. Empty while it has no stop. */
  text: v.string(),
  changedAt: v.number(),
});

export type SavedLecture = Readonly<Pick<v.InferOutput<typeof recordSchema>, 'title' | 'text' | 'changedAt'>>;

/** Each lecture has a key of its own, so that two tabs can work on two lectures. */
export const lectureKey = 'lecture:';

/** The lectures by their ids. A record that this version cannot read stays where it is. */
export function readLectures(shelf: Shelf): Readonly<Record<string, SavedLecture>> {
  try {
    return Object.fromEntries(
      shelf.keys(lectureKey).flatMap((key) => {
        const read = v.safeParse(recordSchema, shelf.read(key));
        return read.success ? [[key.slice(lectureKey.length), read.output]] : [];
      }),
    );
  } catch {
    return {};
  }
}

const versionOf = ({ text }: SavedLecture): number => (referencesIn(text).length > 0 ? 2 : 1);

/** Null deletes the lecture. */
export function writeLecture(shelf: Shelf, id: string, saved: SavedLecture | null): Stored<null> {
  try {
    if (saved === null) shelf.remove(lectureKey + id);
    else shelf.write(lectureKey + id, { ...saved, format: 'ensemble-lecture', version: versionOf(saved) });
    return stored(null);
  } catch (error) {
    return troubleOf(error);
  }
}
