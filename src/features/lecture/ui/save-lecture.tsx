import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { ownValue } from '../../../engine/kernel/own-value';
import { inLanguage } from '../../../engine/lessons/lesson-text';
import { usePage } from '../../../state/page/use-page';
import { Button, Notice } from '../../../ui/controls';
import { fileNameOf } from '../../../ui/files/file-name';
import { referencesIn } from '../model/stored-text';
import { saveLectureFile } from './lecture-file';
import { useDesk } from './use-desk';

/** Downloads the file of a lecture. */
export function SaveFile({ id }: { readonly id: string }): JSX.Element | null {
  const t = useWords();
  const language = usePage((page) => page.language);
  const saved = useStore(useDesk().store, ({ lectures }) => ownValue(lectures, id));
  if (!saved?.text) return null;
  const name = fileNameOf(inLanguage(saved.title, language));
  return (
    <Button data-testid="lecture-save" onClick={() => void saveLectureFile(name, saved.text)}>
      {t('lecture.save')}
    </Button>
  );
}

/** Says what the browser has refused to save, or could not read. */
export function StorageNotices({ id }: { readonly id: string }): JSX.Element {
  const t = useWords();
  const { lectures, refused, incomplete } = useStore(useDesk().store);
  const refusal = ownValue(refused, id);
  const count = incomplete.includes(id) ? new Set(referencesIn(ownValue(lectures, id)?.text ?? '')).size : 0;
  return (
    <>
      {refusal && (
        <Notice tone="error" data-testid="lecture-unsaved">
          {t('lecture.unsaved')} {refusal === 'full' && t('lecture.storageFull')} <SaveFile id={id} />
        </Notice>
      )}
      {count > 0 && (
        <Notice tone="error" data-testid="lecture-incomplete">
          {t('lecture.incomplete', { count })}
        </Notice>
      )}
    </>
  );
}
