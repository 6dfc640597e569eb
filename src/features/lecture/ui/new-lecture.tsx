import { type JSX, useEffect, useEffectEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import { picturesIn } from '../../../engine/lessons/pictures';
import { gate } from '../../../engine/runs/consent';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { usePage } from '../../../state/page/use-page';
import { Button, buttonClass, Notice } from '../../../ui/controls';
import { progressDialog } from '../../../ui/controls/progress-dialog';
import { takeFiles } from '../../../ui/files/choose-file';
import { useOpenFiles } from '../../../ui/files/use-open-files';
import { withProgress } from '../../../ui/hooks/with-progress';
import { importInParts, lectureOf } from '../model/open-lecture';
import { chartProblem } from './chart-problem';
import { droppedFiles, isPicture } from './dropped-files';
import { beginLecture, beginWithPdf, importLecture } from './lecture-actions';
import { readLectureFile } from './lecture-file';
import { LessonChoice } from './lesson-choice';
import { PdfChoice, PdfNotice } from './pdf-choice';
import { ProblemLine } from './problem-line';
import { useDesk } from './use-desk';
import { usePdfFile } from './use-pdf-file';

/** The ways to begin a lecture. It also opens a dropped file. */
export function NewLecture(): JSX.Element {
  const t = useWords();
  const desk = useDesk();
  const openFiles = useOpenFiles();
  const language = usePage((page) => page.language);
  const { storePictures } = useStore(desk.store);
  const [problem, setProblem] = useState<Diagnostic | null>(null);
  const [unread, setUnread] = useState<Sentence | null>(null);
  const openLecture = async (file: File, beside: readonly File[]): Promise<void> => {
    const [read, decks] = await Promise.all([
      readLectureFile(file, beside),
      import('../../../engine/lessons/decks/import-lesson'),
    ]).catch(() => [null, null] as const);
    if (!read?.ok) {
      setUnread(read?.problem ?? { id: 'share.unreadable', values: { name: file.name } });
      return setProblem(null);
    }
    const imported = await gate.opening(async (watch) => {
      const work = importInParts({ file: file.name, text: read.text }, desk.library, decks?.importLesson);
      const showDialog = (cancel: () => void) => progressDialog(desk.main, 'lecture.importing', cancel);
      return (await withProgress({ next: () => watch(() => work.next()) }, showDialog)) ?? 'cancelled';
    }, gate.ask);
    setUnread(imported === null ? { id: 'own-rule.consent.refused', values: {} } : null);
    if (imported === null || imported === 'cancelled') return setProblem(null);
    if (!imported.ok) return setProblem(imported.problem);
    await storePictures(picturesIn(read.text));
    droppedFiles.setState({ pictures: beside.filter(isPicture) });
    // Without a network, the stop itself checks its chart later.
    const wrongChart = await chartProblem(imported.value.lesson, desk.library, language).catch(() => null);
    setProblem(wrongChart ?? importLecture(desk, imported.value.lecture));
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
  // The notices follow all lessons, and a file can be dropped anywhere.
  const notices = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (problem !== null || unread !== null) notices.current?.scrollIntoView({ block: 'nearest' });
  }, [problem, unread]);
  return (
    <>
      <section className="lecture-new">
        <h2>{t('course.teach.newLecture')}</h2>
        <LessonChoice
          label={t('lecture.fromLesson')}
          take={(lesson) => setProblem(beginLecture(desk, lectureOf(lesson)))}
        />
        <PdfChoice label={t('lecture.pdf.first')} />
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
      </section>
      <div ref={notices} className="lecture-notices">
        <PdfNotice status={pdfStatus} />
        <ProblemLine problem={problem} about="file" />
        {unread && <Notice tone="error">{t(unread)}</Notice>}
      </div>
    </>
  );
}
