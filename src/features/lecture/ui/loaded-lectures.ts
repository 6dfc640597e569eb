import { createStore } from 'zustand/vanilla';
import type { LectureState } from './lecture-store';

/** The lectures, once a screen has loaded them. Sharing reads them here, so that other visitors do not download their storage. */
export const loadedLectures = createStore<Pick<LectureState, 'lectures'>>()(() => ({ lectures: {} }));
