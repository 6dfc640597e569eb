import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react';
import { instant } from '../../../../engine/kernel/ids';
import type { Position } from '../../../../engine/lessons/position';
import type { PageStore } from '../../../../state/page/contract';
import { placeOf } from '../../../../state/page/routes';
import { presenting } from '../../../../state/page/talk/presenting';
import { useCourse } from '../use-course';
import type { LessonTalkProps } from './lesson-talk';
import type { Arrival } from './use-shown-runs';

type GoTo = (position: Position, arrival: Arrival) => void;

/** How the talk has come to its position, and the way to another. After a detour, it goes on at the picture that it has left. */
export function useArrival({ lesson, position, move, audience }: LessonTalkProps): readonly [Arrival, GoTo] {
  const { main } = useCourse();
  const [ended] = useState(() => {
    const { detour } = presenting.get();
    return detour !== null && placeOf(detour.route) === placeOf(main.getState().where.route) ? detour : null;
  });
  const [last, setLast] = useState((): Position & { readonly arrival: Arrival } => {
    const { stop, isTurned } = position;
    if (ended !== null) return { stop, isTurned: ended.isTurned, arrival: ended.playhead };
    // A reload must not take the question away from a class that is voting.
    return { stop, isTurned, arrival: audience?.hasVoted ? (lesson.stops[stop]?.stretch.to ?? null) : null };
  });
  const resume = useEffectEvent((): void => {
    if (ended === null) return;
    presenting.setDetour(null);
    if (ended.isTurned !== position.isTurned) move({ stop: position.stop, isTurned: ended.isTurned });
  });
  useLayoutEffect(() => resume(), []);
  const goTo: GoTo = (next, arrival) => {
    setLast({ ...next, arrival });
    move(next);
  };
  return [last.stop === position.stop && last.isTurned === position.isTurned ? last.arrival : null, goTo];
}

/** Remembers the slide when a dialog leads away from it. A detour within a detour returns to the first slide. */
export function useDetours(stopPage: PageStore, isTurned: boolean): void {
  const { main } = useCourse();
  useEffect(
    () =>
      main.subscribe(({ where }, { where: { route, dialog } }) => {
        if (dialog === null || placeOf(route) === placeOf(where.route) || presenting.get().detour !== null) return;
        const playhead = instant(Math.floor(stopPage.getState().first.getState().playhead));
        presenting.setDetour({ route, isTurned, playhead });
      }),
    [main, stopPage, isTurned],
  );
}
