import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Sentence } from '../../../engine/kernel/describe';
import type { Shelf } from '../../../engine/sharing/shelf';
import type { Draft } from '../model/draft';
import { readLectures, type SavedLecture, writeLecture } from '../model/lecture-shelf';

export interface LectureState {
  /** By id, also those that the browser has refused to save. */
  readonly lectures: Readonly<Record<string, SavedLecture>>;
  /** Those that the editor has opened in this visit, each with the file that it last had. */
  readonly drafts: Readonly<Record<string, Draft & { readonly text: string }>>;
  /** Why the browser has refused to save a lecture, by id. */
  readonly refused: Readonly<Record<string, Sentence>>;
  /** The lecture that Undo brings back. */
  readonly deleted: { readonly id: string; readonly lecture: SavedLecture } | null;
  /** Null deletes the lecture. */
  save(id: string, lecture: SavedLecture | null): void;
  /** Takes over what other tabs have saved. */
  refresh(): void;
}

export type LectureStore = StoreApi<LectureState>;

const without = <Value>(record: Readonly<Record<string, Value>>, id: string): Record<string, Value> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => key !== id));

/** The user's own lectures. */
export const createLectureStore = (shelf: Shelf): LectureStore =>
  createStore<LectureState>()((set, get) => ({
    lectures: readLectures(shelf),
    drafts: {},
    refused: {},
    deleted: null,
    save: (id, lecture) => {
      const { lectures, refused, deleted } = get();
      const written = writeLecture(shelf, id, lecture);
      const before = lectures[id];
      set({
        lectures: lecture === null ? without(lectures, id) : { ...lectures, [id]: lecture },
        refused: written.ok || lecture === null ? without(refused, id) : { ...refused, [id]: written.problem },
        deleted: lecture === null && before ? { id, lecture: before } : deleted?.id === id ? null : deleted,
      });
    },
    refresh: () => {
      const { lectures, refused } = get();
      const unsaved = Object.entries(lectures).filter(([id]) => Object.hasOwn(refused, id));
      set({ lectures: { ...readLectures(shelf), ...Object.fromEntries(unsaved) } });
    },
  }));

/** The lectures with their ids, the one that was changed last first. */
export const newestFirst = ({
  lectures,
}: Pick<LectureState, 'lectures'>): readonly (readonly [string, SavedLecture])[] =>
  Object.entries(lectures).toSorted(([, a], [, b]) => b.changedAt - a.changedAt);
