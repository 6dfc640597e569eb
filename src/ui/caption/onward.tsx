import { type ComponentType, createContext, type JSX, use } from 'react';
import { type Claim, isWhatIf } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import { textWidth } from '../../engine/text/text-width';
import { suggestion } from '../../state/page/suggestion';
import { usePage, usePageStore } from '../../state/page/use-page';
import { nextQuestion } from '../../state/page/what-next';
import { canUndo } from '../../state/player/acts/history';
import { isUsersTurn } from '../../state/player/run/by-hand';
import { headlineScene } from '../../state/player/story/played-run';
import { usePlayer } from '../../state/player/use-player';
import { useLayout } from '../layout/use-layout';
import { useHasUndo } from './history-buttons';
import { NextQuestion, RowButton } from './next-question';

/** What the page offers at the end of a run. An exercise, a talk and an embedded run offer nothing. */
export const AfterRunContext = createContext<ComponentType | null>(null);

function useSuggestion(isShown = true): Claim['next'] {
  const choose = useLayout().parts.shortcuts ? suggestion : nextQuestion;
  return usePlayer((state) => (isShown ? choose(state) : null));
}

/** A loss that has done no harm so far. Only Play offers the search, and only for a single run. */
function useSurvivedLoss(isShown = true): Claim['survived'] {
  const isPlay = use(AfterRunContext) !== null;
  const isAlone = usePage(({ where }) => where.pair === null);
  return usePlayer((state) => (isShown && isPlay && isAlone ? headlineScene(state)?.claim.survived : undefined));
}

/** In ems: an arrow with the gap before the next link, and the longest link of `AfterRunContext`, which loads late. */
const [arrowWidth, afterRunWidth] = [2.4, 14];

/** The room that `Onward` needs, in ems. */
export function useOnwardWidth(isShown: boolean, isOver: boolean): number {
  const next = useSuggestion(isShown);
  const t = useWords();
  const hasAfterRun = use(AfterRunContext) !== null && isShown && isOver;
  const asks = useSurvivedLoss(isShown) ? 'story.ask.harm' : next && (isWhatIf(next) ? next.asks : next.asked);
  const own = asks === null ? 0 : textWidth(t(asks), 1, true) + arrowWidth;
  return own + (hasAfterRun ? afterRunWidth : 0);
}

/** What the reader can do next. `isOver` is true at the end of the run. */
export function Onward({ isOver }: { readonly isOver: boolean }): JSX.Element {
  const next = useSuggestion();
  const loss = useSurvivedLoss();
  const page = usePageStore();
  const hasSteadyUndo = useHasUndo();
  const t = useWords();
  const undo = usePlayer((state) => (isUsersTurn(state) && canUndo(state) ? state.undo : null));
  const AfterRun = use(AfterRunContext);
  return (
    <div className="story-onward" data-over={isOver || undefined}>
      {loss ? (
        <RowButton
          text={t('story.ask.harm')}
          name="can-it-do-harm"
          onClick={() => page.getState().openDialog('harm', { loss })}
        />
      ) : (
        next !== null && <NextQuestion next={next} />
      )}
      {undo && !hasSteadyUndo && (
        <button type="button" className="story-next" onClick={() => undo()} data-testid="undo-choice">
          {t('story.verb.undo.short')}
        </button>
      )}
      {isOver && AfterRun && <AfterRun />}
    </div>
  );
}
