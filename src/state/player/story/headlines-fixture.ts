import { createTranslator } from '../../../engine/i18n/translator';
import { secondsToRead } from '../../../engine/narration/reading-time';
import type { LiveCluster } from '../live/live-fixture';
import { isMoving } from '../playback/is-moving';
import { headlineScene } from './played-run';

export interface Headline {
  readonly kind: string;
  readonly text: string;
  readonly hasReason: boolean;
  readonly toRead: number;
  seconds: number;
}

const frameSeconds = 0.1;

/** Lets time pass until the cluster rests or loops, and returns each headline with the time for which it has shown. */
export async function watchHeadlines({ watch }: LiveCluster, mostSeconds = 120): Promise<readonly Headline[]> {
  const headlines: Headline[] = [];
  await Promise.resolve();
  await watch(mostSeconds, (state) => {
    const [scene, shown, t] = [headlineScene(state), headlines.at(-1), createTranslator(state.language)];
    if (scene === null) return false;
    const { kind, says, because } = scene.claim;
    const [text, hasReason] = [t(says), because !== null];
    if (shown?.text === text && shown.hasReason === hasReason) shown.seconds += frameSeconds;
    else headlines.push({ kind, text, hasReason, toRead: secondsToRead(scene, t), seconds: frameSeconds });
    return !isMoving(state) || (state.life !== null && state.life.stretch.again !== null);
  });
  return headlines;
}

/** The headlines that other words have replaced before there was time to read them. */
export const tooBrief = (headlines: readonly Headline[]): readonly Headline[] =>
  headlines.filter(
    ({ text, seconds, toRead }, i) => (headlines[i + 1]?.text ?? text) !== text && seconds + frameSeconds < toRead,
  );
