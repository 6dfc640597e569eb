import { useLayoutEffect } from 'react';
import { usePresenting } from '../../state/page/talk/presenting';
import { furthestStep } from '../../state/player/playback/furthest';
import { sceneAt } from '../../state/player/story/told-run';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { useToldRun } from '../layout/use-story';

/** The position of the furthest scene that has been on the stage. An audience has not seen what the speaker watched before the talk. */
export function useLastSeenScene(): number {
  const player = usePlayerStore();
  const run = useToldRun();
  const isTalk = usePresenting(({ isOn }) => isOn);
  useLayoutEffect(() => {
    if (isTalk) player.setState({ furthest: {} });
  }, [isTalk, player]);
  return usePlayer((state) => sceneAt(run, furthestStep(state)));
}
