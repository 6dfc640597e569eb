import { saveFile } from '../../../ui/files/save-file';
import { ankiDeck } from '../model/anki-deck';
import { type Syllabus, subjectsOf } from '../model/subjects';
import { fileName } from './save-data';

export const saveDeck = (syllabus: Syllabus, language: string): void =>
  saveFile(
    `${fileName('anki', language)}.txt`,
    new Blob([ankiDeck(subjectsOf(syllabus), language)], { type: 'text/plain' }),
  );
