import { factsOf, hasRun } from '../../state/page/routes';
import { usePresenting } from '../../state/page/talk/presenting';
import { returnToSlide } from '../../state/page/talk/return-to-slide';
import { usePage, usePageStore } from '../../state/page/use-page';
import { openerOf, originOf, returnToOpener } from '../../state/page/way-back';

/** The way back to the screen that has opened this run. Null if there is none. */
export function useWayBack(): { readonly labelId: string; go(): void } | null {
  const page = usePageStore();
  const labelId = usePage(({ where }) => {
    const opener = hasRun(where.route) ? openerOf(where) : null;
    // After a reload, the user's own question is forgotten.
    return opener && (originOf(where) === null ? 'check.open' : factsOf(opener).backId);
  });
  const detour = usePresenting((now) => now.detour);
  if (labelId === null && detour !== null)
    return { labelId: factsOf(detour.route).backId, go: () => returnToSlide(page) };
  return labelId === null ? null : { labelId, go: () => returnToOpener(page) };
}
