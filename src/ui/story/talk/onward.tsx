import { type ComponentType, createContext, type JSX, use } from 'react';
import { nextQuestion } from '../../../state/page/what-next';
import { usePlayer } from '../../../state/player/use-player';
import { NextQuestion } from './next-question';

/** What the page offers at the end of a run. An exercise, a talk and an embedded run offer nothing. */
export const AfterRunContext = createContext<ComponentType | null>(null);

/** The right end of the line below the cards: what the reader can do next. `isOver` is true at the end of the run. */
export function Onward({ isOver }: { readonly isOver: boolean }): JSX.Element {
  const next = usePlayer(nextQuestion);
  const AfterRun = use(AfterRunContext);
  return (
    <div className="story-onward" data-over={isOver || undefined}>
      {next === null ? null : <NextQuestion next={next} />}
      {isOver && AfterRun && <AfterRun />}
    </div>
  );
}
