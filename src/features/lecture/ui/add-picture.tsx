import { type JSX, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { isEmbedded, mostPictureBytes } from '../../../engine/lessons/pictures';
import { usePage } from '../../../state/page/use-page';
import { buttonClass, Notice } from '../../../ui/controls';
import { type PictureFile, withPicture } from '../model/add-pictures';
import { droppedFiles, isPicture } from './dropped-files';
import { useEditing } from './use-editing';

/** Takes the pictures that the user chooses, drops or pastes. */
export function AddPicture(): JSX.Element {
  const t = useWords();
  const { lecture, at, change } = useEditing();
  const language = usePage((page) => page.language);
  const files = useStore(droppedFiles, ({ pictures }) => pictures);
  const [refused, setRefused] = useState('');
  const add = useEffectEvent((all: readonly PictureFile[]) => {
    const good = all.filter(({ source }) => isEmbedded(source));
    setRefused(all.flatMap((each) => (good.includes(each) ? [] : each.name)).join(', '));
    if (good.length > 0) change(good.reduce((before, each) => withPicture(before, each, at, language), lecture));
  });
  useEffect(() => {
    if (files.length === 0) return;
    const { pictures } = droppedFiles.getState();
    droppedFiles.setState({ pictures: [] });
    void Promise.all(
      pictures.map(async (file) => ({ name: file.name, source: await dataOf(file).catch(() => '') })),
    ).then(add);
  }, [files]);
  useEffect(() => {
    document.addEventListener('paste', takePasted);
    return () => document.removeEventListener('paste', takePasted);
  }, []);
  return (
    <>
      <label className={buttonClass()}>
        {t('lecture.add.picture')}
        <input
          type="file"
          multiple
          accept="image/png,image/jpeg,image/gif,image/webp"
          className="visually-hidden"
          onChange={({ target }) => {
            droppedFiles.setState({ pictures: [...(target.files ?? [])] });
            target.value = '';
          }}
        />
      </label>
      {refused !== '' && (
        <Notice tone="error">{t('lecture.badPicture', { name: refused, most: mostPictureBytes / 1e6 })}</Notice>
      )}
    </>
  );
}

function takePasted(event: ClipboardEvent): void {
  const pictures = [...(event.clipboardData?.files ?? [])].filter(isPicture);
  // Office programs add a picture of the text that was copied.
  if (pictures.length === 0 || event.clipboardData?.types.includes('text/rtf')) return;
  event.preventDefault();
  droppedFiles.setState({ pictures });
}

/** Empty for a file that is too large. It rejects one that the browser cannot draw. */
async function dataOf(file: File): Promise<string> {
  if (file.size > mostPictureBytes) return '';
  (await createImageBitmap(file)).close();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = reject;
    reader.readAsDataURL(file);
  });
}
