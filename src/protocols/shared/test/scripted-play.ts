import type { Story } from '../../../engine/contract/story';
import { createTranslator } from '../../../engine/i18n/translator';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { keyScenes, keySentencesOf } from '../../../engine/narration/key-scenes';
import { tell } from '../../../engine/story/telling';
import { writtenOut } from '../../../engine/trace-formats/written-out';
import type { Play } from './play';

const [english, chinese] = [createTranslator('en'), createTranslator('zh-CN')];

/** What the player would tell about a run. */
export function playFrom<P extends ProtocolTypes>(trace: Trace<P>, story: Story<P>): Play<P> {
  const scenes = toArray(tell(trace, story).scenes);
  return { trace, scenes, keys: keyScenes(scenes, keySentencesOf(story, trace.setup)) };
}

/** The key sentences in English. One that stays whole has its reason. */
export const linesIn = <P extends ProtocolTypes>({ keys }: Play<P>): readonly string[] =>
  keys.map(({ claim: { says, because } }) => english(writtenOut(says)) + (because ? ` ${english(because)}` : ''));

/** The key sentences with words of their own that do not fit one line. */
export const overlongLines = <P extends ProtocolTypes>({ keys }: Play<P>): readonly string[] =>
  keys.flatMap(({ claim: { says }, whole }) =>
    says !== whole.claim.says && (english(says).length > 56 || chinese(says).length > 22) ? english(says) : [],
  );
