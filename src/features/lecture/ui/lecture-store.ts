import { createStore, type StoreApi } from 'zustand/vanilla';
import { ownValue } from '../../../engine/kernel/own-value';
import { pdfIn } from '../../../engine/lessons/file-head';
import { picturesIn } from '../../../engine/lessons/pictures';
import type { Shelf } from '../../../engine/sharing/shelf';
import { type Stored, type Trouble, troubleOf } from '../../../engine/sharing/stored';
import type { TabFiles } from '../../course/ui/files/tab-files';
import type { Draft } from '../model/draft';
import { readLectures, type SavedLecture, writeLecture } from '../model/lecture-shelf';
import { referencesIn } from '../model/stored-text';
import { pictureCache } from './picture-cache';

export interface LectureState {
  /** By id, also those that the browser has refused to save. */
  readonly lectures: Readonly<Record<string, SavedLecture>>;
  /** Those that the editor has opened in this visit, each with the file that it last had. */
  readonly drafts: Readonly<Record<string, Draft & { readonly text: string }>>;
  /** Why the browser has refused to save a lecture, by id. */
  readonly refused: Readonly<Record<string, Trouble>>;
  /** The lecture that Undo brings back. */
  readonly deleted: { readonly id: string; readonly lecture: SavedLecture } | null;
  /** The ids of the lectures with a picture that the browser could not read. */
  readonly incomplete: readonly string[];
  /** Saves at once, and resolves when the pictures have moved to the database too. Null deletes the lecture. */
  save(id: string, lecture: SavedLecture | null): Promise<void>;
  /** Takes over what other tabs have saved. It resolves when the lectures have their pictures. */
  refresh(): Promise<void>;
  /** Call it before a lecture gets these pictures. Otherwise they must fit into local storage until they have moved. */
  storePictures(sources: readonly string[]): Promise<void>;
  /** Moves the pictures that records still contain to the database. */
  movePictures(): Promise<void>;
}

export type LectureStore = StoreApi<LectureState>;

const without = <Value>(record: Readonly<Record<string, Value>>, id: string): Record<string, Value> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => key !== id));

const filesIn = ({ text }: SavedLecture): readonly string[] => referencesIn(text).concat(pdfIn(text) ?? []);

/** The user's own lectures. A record gives up a picture only after the database has it. */
export const createLectureStore = (shelf: Shelf, files: TabFiles): LectureStore =>
  createStore<LectureState>()((set, get) => {
    const pictures = pictureCache(files);
    const recordOf = (lecture: SavedLecture): SavedLecture => ({
      ...lecture,
      text: pictures.withReferences(lecture.text),
    });
    const storedAs = (id: string): SavedLecture | undefined => ownValue(readLectures(shelf), id);

    function write(id: string, record: SavedLecture): Stored<null> {
      const pdf = pdfIn(record.text);
      const refusal = pdf === null ? null : files.refusalOf(pdf);
      if (refusal === null) return writeLecture(shelf, id, record);
      // A PDF that is only in memory must not replace one that is on the disk.
      if ([null, pdf].includes(pdfIn(storedAs(id)?.text ?? ''))) writeLecture(shelf, id, record);
      return troubleOf(refusal.error);
    }

    function refusedAfterWriting(id: string, record: SavedLecture): LectureState['refused'] {
      const written = write(id, record);
      return written.ok ? without(get().refused, id) : { ...get().refused, [id]: written.reason };
    }

    /** It reads the record again, because a tab can have changed it while the database worked. */
    function updateReferences(id: string): void {
      const before = storedAs(id);
      if (before === undefined) return;
      const after = recordOf({ ...before, text: pictures.withPictures(before.text) });
      if (after.text !== before.text) writeLecture(shelf, id, after);
    }

    function withPictures(): LectureState['lectures'] {
      const { lectures, refused } = get();
      const unsaved = Object.entries(lectures).filter(([id]) => Object.hasOwn(refused, id));
      const all = [...Object.entries(readLectures(shelf)), ...unsaved];
      return Object.fromEntries(all.map(([id, each]) => [id, { ...each, text: pictures.withPictures(each.text) }]));
    }

    return {
      lectures: readLectures(shelf),
      drafts: {},
      refused: {},
      deleted: null,
      incomplete: [],
      save: async (id, lecture) => {
        const { lectures, refused, deleted } = get();
        if (lecture === null) {
          const before = lectures[id];
          writeLecture(shelf, id, null);
          return set({
            lectures: without(lectures, id),
            refused: without(refused, id),
            deleted: before ? { id, lecture: before } : deleted,
          });
        }
        const record = recordOf(lecture);
        set({
          lectures: { ...lectures, [id]: lecture },
          refused: refusedAfterWriting(id, record),
          deleted: deleted?.id === id ? null : deleted,
        });
        await pictures.lease(filesIn(record));
        const latest = (): SavedLecture | undefined => ownValue(get().lectures, id);
        // A later save takes over.
        const sources = latest()?.text === lecture.text ? picturesIn(lecture.text) : [];
        if (sources.length === 0) return;
        await pictures.store(sources);
        const unsaved = Object.hasOwn(get().refused, id) && latest();
        if (unsaved) set({ refused: refusedAfterWriting(id, recordOf(unsaved)) });
        else updateReferences(id);
      },
      refresh: async () => {
        set({ lectures: withPictures() });
        const records = Object.values(readLectures(shelf));
        await Promise.all([
          pictures.lease(records.flatMap(filesIn)),
          pictures.load(records.flatMap(({ text }) => referencesIn(text))),
        ]);
        const lectures = withPictures();
        set({
          lectures,
          incomplete: Object.entries(lectures).flatMap(([id, { text }]) => (referencesIn(text).length > 0 ? id : [])),
        });
      },
      storePictures: pictures.store,
      movePictures: async () => {
        for (const [id, { text }] of Object.entries(readLectures(shelf))) {
          const sources = picturesIn(text);
          await pictures.store(sources);
          if (sources.length > 0) updateReferences(id);
        }
      },
    };
  });

/** The lectures with their ids, the one that was changed last first. */
export const newestFirst = ({
  lectures,
}: Pick<LectureState, 'lectures'>): readonly (readonly [string, SavedLecture])[] =>
  Object.entries(lectures).toSorted(([, a], [, b]) => b.changedAt - a.changedAt);
