import type { Link, StopName } from '../course/lesson';
import { openInquiry } from './checking';
import { openWithPartner } from './compare/put-beside';
import type { Workshop } from './compare/second-run';
import type { CoursePlace, PageStore } from './contract';
import { sectionOf } from './section';

/**
 * Opens a run, the key points of a question, a background page, a rule in the checker, or a lesson, from any page. If the user is in the
 * course, there is a way back to that place.
 */
export function openLink(page: PageStore, { kind, id }: Link, workshop: Workshop): void {
  switch (kind) {
    case 'run': {
      const { scenarios } = workshop.registry;
      const source = scenarios.find((each) => each.id === id);
      const dialog = sectionOf(page.getState().where);
      if (source === undefined) return;
      openWithPartner(page, source, workshop);
      if (dialog?.id === 'course') page.getState().go({ origin: { scenario: page.getState().where.scenario, dialog } });
      return;
    }
    case 'rule': {
      const [protocol = '', rule = ''] = id.split('/');
      return openInquiry(page, { protocol, own: null, goal: null, rule });
    }
    case 'lesson':
      return followTo(page, { view: kind, id, stop: 0 });
    case 'question':
    case 'background':
      return followTo(page, { view: kind, id });
  }
}

/** Opens a place of the course, with a way back to the present one. */
export function followTo(page: PageStore, course: CoursePlace): void {
  const { where, openDialog } = page.getState();
  openDialog('course', { course, back: sectionOf(where)?.course });
}

export const openCourse = (page: PageStore, course: CoursePlace): void =>
  page.getState().openDialog('course', { course });

/** Goes to a stop of the lesson or lecture with this id. The page can still scroll while a dialog covers it, or after the user has left it. */
export function moveToStop(page: PageStore, id: string, stop: StopName): void {
  const { where, go } = page.getState();
  const { dialog } = where;
  if (!dialog?.course || !('stop' in dialog.course) || dialog.course.id !== id) return;
  if (typeof stop === 'string') go({ dialog: { ...dialog, course: { view: 'lesson', id, stop } } });
  else go({ dialog: { ...dialog, course: { ...dialog.course, stop } } });
}
