import { type JSX, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import { importLesson } from '../../../engine/lessons/decks/import-lesson';
import { inLanguage } from '../../../engine/lessons/lesson-text';
import { picturesIn } from '../../../engine/lessons/pictures';
import { gate } from '../../../engine/runs/consent';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { usePage } from '../../../state/page/use-page';
import { Button, buttonClass, Notice } from '../../../ui/controls';
import { takeFiles } from '../../../ui/files/choose-file';
import { useOpenFiles } from '../../../ui/files/use-open-files';
import { PlaceLink } from '../../course/ui/around/links';
import { lectureOf, performSource } from '../model/open-lecture';
import { chartProblem } from './chart-problem';
import { droppedFiles, isPicture } from './dropped-files';
import { beginLecture, beginWithPdf } from './lecture-actions';
import { readLectureFile } from './lecture-file';
import { newestFirst } from './lecture-store';
import { LessonChoice } from './lesson-choice';
import { PdfChoice, PdfNotice } from './pdf-choice';
import { ProblemLine } from './problem-line';
import { useDesk } from './use-desk';
import { usePdfFile } from './use-pdf-file';

/** The user's lectures, and the ways to begin one. */
export function LectureList(): JSX.Element {
  const t = useWords();
  const desk = useDesk();
  const openFiles = useOpenFiles();
  const language = usePage((page) => page.language);
  const { lectures, deleted, save, storePictures } = useStore(desk.store);
  const [problem, setProblem] = useState<Diagnostic | null>(null);
  const [unread, setUnread] = useState<Sentence | null>(null);
  const openLecture = async (file: File, beside: readonly File[]): Promise<void> => {
    const read = await readLectureFile(file, beside).catch(() => null);
    const lesson = read?.ok
      ? await gate.opening(
          () => performSource({ file: file.name, text: read.text }, desk.library, importLesson),
          gate.ask,
        )
      : null;
    if (read?.ok && lesson?.ok) await storePictures(picturesIn(read.text));
    if (lesson?.ok) droppedFiles.setState({ pictures: beside.filter(isPicture) });
    const refusal = lesson === null ? { id: 'own-rule.consent.refused', values: {} } : null;
    setUnread(read?.ok ? refusal : (read?.problem ?? { id: 'share.unreadable', values: { name: file.name } }));
    if (!lesson?.ok) return setProblem(lesson?.problem ?? null);
    // Without a network, the stop itself checks its chart later.
    const wrongChart = await chartProblem(lesson.value, desk.library, language).catch(() => null);
    setProblem(wrongChart ?? beginLecture(desk, lectureOf(lesson.value)));
  };
  const pdfStatus = usePdfFile((pdf) => {
    setProblem(beginWithPdf(desk, pdf));
    return null;
  });
  const dropped = useStore(droppedFiles, ({ lecture }) => lecture);
  const openDropped = useEffectEvent(openLecture);
  useEffect(() => {
    if (dropped === null || droppedFiles.getState().lecture === null) return;
    droppedFiles.setState({ lecture: null });
    void openDropped(dropped.file, dropped.beside);
  }, [dropped]);
  return (
    <>
      <ul className="lecture-list" data-testid="lecture-list">
        {newestFirst({ lectures }).map(([id, { title, changedAt }]) => (
          <li key={id}>
            <PlaceLink to={{ screen: 'edit', id, stop: 0 }}>
              {inLanguage(title, language) || t('lecture.untitled')}
            </PlaceLink>
            <small>{new Date(changedAt).toLocaleDateString(language)}</small>
            <Button kind="quiet" data-testid="lecture-delete" onClick={() => save(id, null)}>
              {t('lecture.delete')}
            </Button>
          </li>
        ))}
        {deleted && (
          <li>
            <span role="status">{t('lecture.deleted', { title: inLanguage(deleted.lecture.title, language) })}</span>
            <Button kind="quiet" data-testid="lecture-restore" onClick={() => save(deleted.id, deleted.lecture)}>
              {t('lecture.undo')}
            </Button>
          </li>
        )}
      </ul>
      <div className="course-row">
        <PdfChoice label={t('lecture.pdf.first')} isPrimary />
        <LessonChoice
          label={t('lecture.fromLesson')}
          take={(lesson) => setProblem(beginLecture(desk, lectureOf(lesson)))}
        />
        <Button
          data-testid="lecture-new"
          onClick={() => beginLecture(desk, { title: { en: t('lecture.untitled') }, stops: [] })}
        >
          {t('lecture.fromNothing')}
        </Button>
        <label className={buttonClass()}>
          {t('lecture.open')}
          <input
            type="file"
            multiple
            className="visually-hidden"
            data-testid="lecture-open"
            onChange={({ target }) => openFiles(takeFiles(target), { wants: 'lecture' })}
          />
        </label>
      </div>
      <PdfNotice status={pdfStatus} />
      <ProblemLine problem={problem} about="file" />
      {unread && <Notice tone="error">{t(unread)}</Notice>}
    </>
  );
}
