import { type ComponentType, createContext, type JSX, use } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { nextQuestion } from '../../state/page/what-next';
import { isUsersTurn } from '../../state/player/by-hand';
import { canUndo } from '../../state/player/history';
import { usePlayer } from '../../state/player/use-player';
import { NextQuestion } from './next-question';

/** What the page offers at the end of a run. An exercise, a talk and an embedded run offer nothing. */
export const AfterRunContext = createContext<ComponentType | null>(null);

/** The right end of the line below the cards: what the reader can do next. `isOver` is true at the end of the run. */
export function Onward({ isOver }: { readonly isOver: boolean }): JSX.Element {
  const next = usePlayer(nextQuestion);
  const t = useWords();
  const undo = usePlayer((state) => (isUsersTurn(state) && canUndo(state) ? state.undo : null));
  const AfterRun = use(AfterRunContext);
  return (
    <div className="story-onward" data-over={isOver || undefined}>
      {next === null ? null : <NextQuestion next={next} />}
      {undo && (
        <button type="button" className="story-next" onClick={() => undo()} data-testid="undo-choice">
          {t('story.verb.undo.short')}
        </button>
      )}
      {isOver && AfterRun && <AfterRun />}
    </div>
  );
}
