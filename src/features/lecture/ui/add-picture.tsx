import { type JSX, useEffect } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { mostPictureBytes, mostPictureUseBytes } from '../../../engine/lessons/pictures';
import { buttonClass, Notice } from '../../../ui/controls';
import { droppedFiles, isPicture } from './dropped-files';
import { ProblemLine } from './problem-line';
import { largestPictureFile } from './scale-picture';
import { pictureOutcome, takePictures } from './take-pictures';
import { useDesk } from './use-desk';
import { useEditing } from './use-editing';

/** Takes the pictures that the user chooses, drops or pastes. */
export function AddPicture(): JSX.Element {
  const t = useWords();
  const desk = useDesk();
  const { at } = useEditing();
  // The nearest page is that of the stop.
  const id = useStore(desk.main, ({ where: { route } }) => (route.screen === 'edit' ? route.id : null));
  const files = useStore(droppedFiles, ({ pictures }) => pictures);
  const isAboutThis = useStore(pictureOutcome, (outcome) => outcome.id === id);
  useEffect(() => {
    if (id === null || files.length === 0 || files !== droppedFiles.getState().pictures) return;
    droppedFiles.setState({ pictures: [] });
    void takePictures(desk, id, at, files);
  }, [desk, id, at, files]);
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
      {isAboutThis && <Outcome />}
    </>
  );
}

function Outcome(): JSX.Element {
  const t = useWords();
  const { isBusy, unreadable, leftOut, problem } = useStore(pictureOutcome);
  return (
    <>
      {isBusy && <span role="status">{t('lecture.scaling')}</span>}
      {unreadable.length > 0 && (
        <Notice tone="error">
          {t('lecture.badPicture', { name: unreadable.join(', '), most: largestPictureFile / 1e6 })}
        </Notice>
      )}
      {leftOut.length > 0 && (
        <Notice tone="error">
          {t('lecture.noRoom', {
            name: leftOut.join(', '),
            most: mostPictureBytes / 1e6,
            uses: mostPictureUseBytes / 1e6,
          })}
        </Notice>
      )}
      <ProblemLine problem={problem} about="change" />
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
