import { createContext } from 'react';
import type { Phrase } from '../../../../engine/lessons/lesson';

/** The text of the whole lecture. So a formula knows the macros of all slides, whichever is shown first. */
export const LecturePhrases = createContext<readonly Phrase[]>([]);
