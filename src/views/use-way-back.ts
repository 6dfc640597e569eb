import type { DialogId } from '../page/contract';
import { sectionOf } from '../page/section';
import { usePage, usePageStore } from '../page/use-page';
import { isChecker, openerOf, originOf, returnToOpener } from '../page/way-back';

/** The way back to the overview that has opened this run. Null if there is none. */
export function useWayBack(): { readonly labelId: string; go(): void } | null {
  const page = usePageStore();
  const dialog = usePage(({ where }) => (sectionOf(where) === null ? openerOf(where) : null));
  const view = usePage(({ where }) => originOf(where)?.dialog?.course?.view);
  const isKnown = usePage(({ where }) => originOf(where) !== null);
  const backId = usePage(({ where }) => originOf(where)?.backId);
  if (dialog === null) return null;
  const labelId = backId ?? (view ? `course.back.${view}` : labelOf(dialog, isKnown));
  return { labelId, go: () => returnToOpener(page) };
}

function labelOf(dialog: DialogId, isKnown: boolean): string {
  if (dialog === 'study') return 'study.back';
  // After a reload, the user's own question is forgotten.
  if (isChecker(dialog)) return isKnown ? 'check.back' : 'check.open';
  return 'costs.back';
}
