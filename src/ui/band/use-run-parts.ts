import { useShallow } from 'zustand/react/shallow';
import { useWords } from '../../engine/i18n/use-words';
import { rulesOffText } from '../../engine/story/rules-off';
import { factsOfView } from '../../engine/story/view-facts';
import { useChosenView, useIsViewWanted } from '../../state/page/chosen-view';
import { useIsViewFull } from '../../state/page/full-view';
import { usePresenting } from '../../state/page/talk/presenting';
import { isByHandNow } from '../../state/player/acts/by-hand';
import { usePlayer } from '../../state/player/use-player';
import { useAsked } from '../caption/asking';
import { useSummaryWidth } from '../caption/run-end';
import { pageBox } from '../layout/layout-of';
import type { PageMeasures } from '../layout/measures';
import { type Parts, stageParts } from '../layout/parts';
import { isTablet } from '../layout/phone-heights';
import { usePlayedRules } from '../stage/rules-off';
import { useShownView } from './shown-view';
import { views } from './views';

/**
 * The parts of a whole run with the view that the user has chosen. With `isSheet`, as on a phone, the view is closed until there is such a choice.
 * Without tabs, only the main view of a protocol is left.
 */
export function useRunParts(isSheet: boolean, hasTabs = true): Parts {
  const shown = useShownView();
  const isClosed = useChosenView() === null && isSheet;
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
  if (alone !== null && isScaled && (isSheet || isPresenting)) return { ...alone, isViewTheStage: true };
  const messages = isScaled ? 'low' : true;
  // The disks explain what the main view shows.
  return { ...stageParts, messages, cards: name === mainView ? 'whole' : 'fitting', summary, view };
}

/** The parts of Play on this page. */
export function usePlayParts(page: PageMeasures): Parts {
  const isSheet = page.kind === 'phone' && !isTablet(pageBox(page));
  const isAsked = useAsked() !== null;
  const isByHand = usePlayer(isByHandNow);
  const alone = usePartsWithoutStage();
  const isWanted = useIsViewWanted();
  const isFull = useIsViewFull();
  const parts: Parts = { ...useRunParts(isSheet), shortcuts: true, controls: 'buttons', isAsked, isByHand };
  if (!isSheet || !parts.view) return parts;
  // An answer needs the room of the texts, and points at the stage.
  if (alone === null || !(isWanted || isFull)) return { ...parts, view: null };
  if (page.isSideways) return { ...parts, ...alone, messages: false, cards: undefined, isViewTheStage: true };
  return isByHand ? parts : { ...parts, ...alone, messages: false };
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
