import type { PageStore } from '../page/contract';
import { currentState } from '../page/current-run';
import type { Route } from '../page/route';
import type { Practised } from '../views/course/use-course';
import { missingNotice } from '../views/late/failed-downloads';

/** Loads the questions, makes a round of them, and shows it. If they do not load, the user is back where they were. */
export async function startRound(page: PageStore, practised: Practised): Promise<void> {
  const { where, navigate } = page.getState();
  const starting: Route = { screen: 'starting' };
  navigate(starting);
  const loaded = await Promise.all([
    import('./study').then(({ loadStudy }) => loadStudy(page)),
    import('../views/study/study-actions'),
  ]).catch(() => null);
  // The user has not waited.
  if (page.getState().where.route !== starting) return;
  if (loaded === null) {
    navigate(where.route, { back: where.back });
    return currentState(page).tell(missingNotice);
  }
  const [study, { practiseLesson, practiseOne }] = loaded;
  if ('question' in practised) practiseOne(study, practised.question);
  else practiseLesson(study, practised.lesson);
}
