import type { Sentence } from '../../../engine/kernel/sentence';
import { at } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { choiceKind } from '../../../engine/story/choice-claim';
import type { Scene } from '../../../engine/story/telling';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';

/** The reason of a scene. Below a choice of the user, it is what the process has made of it, once the playhead is there. */
export function useReason(scene: Scene | null): Sentence | null {
  const result = usePlayer((state) =>
    scene?.claim.kind === choiceKind && state.step > scene.step
      ? at(currentTrace(state).steps, scene.step + 1)
      : undefined,
  );
  const state = usePlayerStore().getState();
  return (result ? state.entry.portrait.narrate(currentTrace(state), result)[0] : scene?.claim.because) ?? null;
}
