import type { Practised } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import { currentState } from '../state/page/current-run';
import type { Route } from '../state/page/route';
import { missingNotice } from '../ui/hooks/failed-downloads';

/** Loads the questions, makes a round of them, and shows it. If they do not load, the user is back where they were. */
export async function startRound(page: PageStore, practised: Practised): Promise<void> {
  const { where, navigate } = page.getState();
  const starting: Route = { screen: 'starting' };
  navigate(starting);
  const loaded = await Promise.all([
    import('./study').then(({ loadStudy }) => loadStudy(page)),
    import('../features/practice/ui/study-actions'),
  ]).catch(() => null);
  // The user has not waited.
  if (page.getState().where.route !== starting) return;
  if (loaded === null) {
    navigate(where.route, { back: where.back });
    return currentState(page).tell(missingNotice);
  }
  const [study, { practiseLesson, practiseOne, practiseThese }] = loaded;
  if ('question' in practised) practiseOne(study, practised.question);
  else if ('questions' in practised) practiseThese(study, practised.questions);
  else practiseLesson(study, practised.lesson);
}
