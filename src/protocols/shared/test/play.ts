import { createTranslator } from '../../../engine/i18n/translator';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { rewind, worldAt } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { at, toArray } from '../../../engine/kernel/vector';
import type { KeyScene } from '../../../engine/narration/key-scenes';
import type { Scene } from '../../../engine/story/telling';

/** A run that a user has made with the four buttons, up to where its story rests. */
export interface Play<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  /** What the player tells. The last scene stays on the screen. */
  readonly scenes: readonly Scene[];
  /** What it tells while it plays. */
  readonly keys: readonly KeyScene[];
}

/** Returns what is false or untold. */
export type PlayChecker<P extends ProtocolTypes> = (play: Play<P>) => readonly string[];

/** The run up to a step. */
export const pastAt = <P extends ProtocolTypes>(trace: Trace<P>, step: number): Trace<P> =>
  rewind(trace, step, { world: worldAt(trace, step), ghost: null });

/** The requests that have failed or died with their process, unless a scene tells it. */
export const untoldLosses = <P extends ProtocolTypes>(
  { trace, scenes }: Play<P>,
  tellsLoss: (scene: Scene, request) => boolean,
): readonly string[] =>
  toArray(trace.head.world.requests).flatMap((request) => {
    const { outcome } = request;
    if (outcome === null || (outcome.type === 'answered' && outcome.result.error === null)) return [];
    const isTold = scenes.some((scene) => scene.step >= request.step && tellsLoss(scene, request));
    return isTold ? [] : [`step ${outcome.step}: nothing tells that request ${request.id} has failed`];
  });

/** A headline that comes twice in a row, although the user has not done the same twice. */
export const repeatedHeadlines = <P extends ProtocolTypes>({ trace, scenes }: Play<P>): readonly string[] =>
  scenes.slice(1).flatMap(({ step, claim }, i) => {
    const isRepeated = english(claim.says) === english(scenes[i].claim.says);
    return isRepeated && at(trace.steps, step).occurrence.type !== 'act'
      ? [`step ${step}: twice: ${english(claim.says)}`]
      : [];
  });

const english = createTranslator('en');
