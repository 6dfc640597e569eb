import { toArray, vectorOf } from '../kernel/vector';
import { choiceKind } from '../story/choice-claim';
import type { Scene, Telling } from '../story/telling';

/** Whether a sentence tells how the user steers a run by hand, and not what a process does. */
const tellsHandling = ({ claim: { kind } }: Scene): boolean => kind === choiceKind || kind === 'act.byHand';

/** The telling for a reader who has not made the choices up to this step. */
export function withoutHandling(telling: Telling, lastStep = Number.POSITIVE_INFINITY): Telling {
  const scenes = toArray(telling.scenes).filter((scene) => scene.step > lastStep || !tellsHandling(scene));
  return scenes.length === telling.scenes.length ? telling : { ...telling, scenes: vectorOf(scenes) };
}
