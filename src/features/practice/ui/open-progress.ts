import { interviewDayOf } from '../model/calendar';
import { joined, type Progress, type Reading, readingOf, scopeOf } from '../model/progress';
import { answersIn } from '../model/schedule';
import { isSame } from '../model/three-way';
import { calendarAt, dateText } from './calendar-at';
import type { Study } from './use-study';

/** Adds the progress of other devices to that of this one, and says what has changed. A file's date and topics win unless that date is past. */
export function openProgress({ store, now }: Pick<Study, 'store' | 'now'>, files: readonly Progress[]): void {
  const calendar = calendarAt(now());
  const before = store.getState().progress;
  const isOver = (file: Progress): boolean => file.interviewAt !== null && interviewDayOf(file, calendar) === null;
  const progress = files.reduce((all, file) => {
    const both = joined(file, all);
    const { interviewAt, scope } = isOver(file) ? both : file;
    return { ...both, interviewAt: interviewAt ?? both.interviewAt, ...(scope && { scope }) };
  }, before);
  const extentOf = (reading?: Reading): string => `${reading?.stop} ${reading?.reached} ${reading?.isDone}`;
  const count = answersIn(progress, calendar).length - answersIn(before, calendar).length;
  const lessons = (progress.lessons ?? []).filter(
    (each) => extentOf(each) !== extentOf(readingOf(before, each.lesson)),
  ).length;
  const interviewDay = interviewDayOf(progress, calendar);
  const isMoved = interviewDay !== null && interviewDay !== interviewDayOf(before, calendar);
  const isPast = files.some((file) => isOver(file) && file.interviewAt !== before.interviewAt);
  const hasScope = !isSame(scopeOf(progress), scopeOf(before));
  const values = {
    count,
    lessons,
    interview: isMoved ? 'moved' : isPast ? 'past' : 'same',
    date: isMoved ? dateText(interviewDay, store.page.getState().language) : '',
    hasScope,
  };
  const isKnown = count === 0 && lessons === 0 && !isMoved && !isPast && !hasScope;
  // A new list is a new screen, which would remove the notice.
  store.setState({ progress });
  store.setState({ notice: { id: isKnown ? 'study.sheet.known' : 'study.sheet.loaded', values, isError: false } });
}
