import { useEffect, useMemo } from 'react';
import { harmfulRun } from '../../../engine/findings/loss-plan';
import type { Planned } from '../../../engine/findings/plan';
import { replayIn } from '../../../engine/findings/row-words';
import { loadLanguages } from '../../../engine/i18n/use-spoken-languages';
import type { ScenarioSource } from '../../../engine/runs/registry';
import { usePage } from '../../../state/page/use-page';
import type { Checker } from './checker-ports';
import { useOpenFinding } from './use-open-finding';
import { type Search, useSearch } from './use-search';

/** Searches while `isOn`, and plays the harmful run as soon as it has one. The way back leads to the run `about`, if that is given. */
export function useHarmSearch(plan: Planned, checker: Checker, isOn: boolean, about?: ScenarioSource): Search {
  const language = usePage((page) => page.language);
  const play = useOpenFinding(checker);
  const search = useSearch(checker.start, plan.question, isOn);
  const finding = isOn ? search.finding : null;
  const replay = useMemo(() => replayIn(plan, finding), [plan, finding]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each run that is found
  useEffect(() => {
    if (replay === null) return;
    let isWanted = true;
    // The run gets its texts in every language, because the user can switch later.
    void loadLanguages().then((loaded) => {
      const run = harmfulRun(plan, replay, loaded.length > 0 ? loaded : [language]);
      if (isWanted) play({ ...run, isWhole: true, ...(about && { origin: { about } }) });
    });
    return () => {
      isWanted = false;
    };
  }, [replay]);
  return search;
}
