import { useShallow } from 'zustand/react/shallow';
import { useWords } from '../../engine/i18n/use-words';
import { rulesOffText } from '../../engine/story/rules-off';
import { factsOfView } from '../../engine/story/view-facts';
import { useChosenView } from '../../state/page/chosen-view';
import { useIsViewFull } from '../../state/page/full-view';
import { usePresenting } from '../../state/page/talk/presenting';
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
  const alone = usePartsWithoutStage();
  const isPresenting = usePresenting((now) => now.isOn);
  const { isScaled } = factsOfView(name);
  if (full !== null && hasTabs) return full;
  if (alone !== null && isScaled && (kind === 'phone' || isPresenting)) return { ...alone, isViewTheStage: true };
  const messages = isScaled ? 'low' : true;
  // The disks explain what the main view shows.
  return { ...stageParts, messages, cards: name === mainView ? 'whole' : 'fitting', summary, view };
}

/** The parts of a run whose view fills the screen, or null. */
export function useFullParts(): Parts | null {
  const parts = usePartsWithoutStage();
  return useIsViewFull() ? parts : null;
}

/** Null while the user asks a question, because its answer is drawn on the stage. */
function usePartsWithoutStage(): Parts | null {
  const name = useShownView();
  const isAsked = useAsked() !== null;
  const hasRulesOff = rulesOffText(usePlayedRules(), useWords()) !== '';
  return isAsked ? null : { claim: true, notice: hasRulesOff, view: { name } };
}
