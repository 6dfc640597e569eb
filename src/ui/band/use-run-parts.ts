import { useShallow } from 'zustand/react/shallow';
import { useWords } from '../../engine/i18n/use-words';
import { rulesOffText } from '../../engine/story/rules-off';
import { useChosenView } from '../../state/page/chosen-view';
import { useIsViewFull } from '../../state/page/full-view';
import { usePlayer } from '../../state/player/use-player';
import { useAsked } from '../caption/asking';
import { useSummaryWidth } from '../caption/run-end';
import type { Kind } from '../layout/measures';
import { type Parts, stageParts } from '../layout/parts';
import { usePlayedRules } from '../stage/rules-off';
import { useShownView } from './shown-view';
import { views } from './views';

/**
 * The parts of a whole run with the view that the user has chosen. The sheet of a phone is closed until there is such a choice.
 * Without tabs, only the main view of a protocol is left.
 */
export function useRunParts(kind: Kind, hasTabs = true): Parts {
  const shown = useShownView();
  const isClosed = useChosenView() === null && kind === 'phone';
  const { mainView = null } = usePlayer(({ entry }) => entry);
  const name = !hasTabs ? mainView : isClosed ? null : shown;
  const leastHeight = usePlayer(useShallow((state) => (name === null ? undefined : views[name].leastHeight?.(state))));
  const view = name === null ? null : { name, leastHeight };
  const summary = useSummaryWidth();
  const full = useFullParts();
  if (full !== null && hasTabs) return full;
  // The disks explain what the main view shows.
  return { ...stageParts, cards: name === mainView ? 'whole' : 'fitting', summary, view };
}

/** The parts of a run whose view fills the screen, or null. The answer to a question is drawn on the stage, so it brings that back. */
export function useFullParts(): Parts | null {
  const name = useShownView();
  const isAsked = useAsked() !== null;
  const hasRulesOff = rulesOffText(usePlayedRules(), useWords()) !== '';
  return useIsViewFull() && !isAsked ? { claim: true, notice: hasRulesOff, view: { name } } : null;
}
