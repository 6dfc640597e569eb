import { type JSX, useEffect } from 'react';
import { currentState } from '../../../state/page/current-run';
import { playRoute } from '../../../state/page/route';
import { LiveView } from './round-view';
import { askAboutRun } from './study-actions';
import { useStudy, useStudyState } from './use-study';

/** Asks about the current run. If there is nothing to ask, it leads to the run. */
export function QuizScreen(): JSX.Element | null {
  const study = useStudy();
  const live = useStudyState((state) => state.live);
  useEffect(() => {
    const { main, store } = study;
    if (store.getState().live !== null || askAboutRun(study)) return;
    currentState(main).tell({ kind: 'info', id: 'study.live.nothing', values: {} });
    main.getState().navigate(playRoute, { isRedirect: true });
  }, [study]);
  return live && <LiveView key={live.asked.length} {...live} />;
}
