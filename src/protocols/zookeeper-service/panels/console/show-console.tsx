import { useEffect } from 'react';
import { chooseView } from '../../../../state/page/chosen-view';
import { currentState } from '../../../../state/page/current-run';
import { playRoute } from '../../../../state/page/route';
import { usePageStore } from '../../../../state/page/use-page';
import { isConsoleWanted } from '../../../../ui/panels/terminal';

/** The search and the inspector open the console as a tool. This leads them to its place beside the tree. */
export function ShowConsole(): null {
  const page = usePageStore();
  useEffect(() => {
    const { where, isWorkbench, navigate, setWorkbench } = page.getState();
    // Of two runs, only the Workbench has room for a console.
    if (where.pair !== null && !isWorkbench) setWorkbench(true);
    navigate(playRoute, { isRedirect: true });
    chooseView('znodes', currentState(page).entry, 'named');
    isConsoleWanted.setState(true);
  }, [page]);
  return null;
}
