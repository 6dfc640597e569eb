import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { ownValue } from '../../../engine/kernel/own-value';
import { inLanguage } from '../../../engine/lessons/lesson-text';
import { usePage } from '../../../state/page/use-page';
import { Button } from '../../../ui/controls';
import { saveFile } from '../../../ui/files/save-file';
import { useDesk } from './use-desk';

/** Downloads the file of a lecture. */
export function SaveFile({ id }: { readonly id: string }): JSX.Element | null {
  const t = useWords();
  const language = usePage((page) => page.language);
  const saved = useStore(useDesk().store, ({ lectures }) => ownValue(lectures, id));
  if (!saved?.text) return null;
  const name =
    inLanguage(saved.title, language)
      .match(/[\p{L}\d]+/gu)
      ?.join('-')
      .slice(0, 80) ?? 'lecture';
  return (
    <Button
      data-testid="lecture-save"
      onClick={() => saveFile(`${name}.md`, new Blob([saved.text], { type: 'text/markdown' }))}
    >
      {t('lecture.save')}
    </Button>
  );
}
