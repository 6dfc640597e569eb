import { createTranslator } from '../../../src/engine/i18n/translator';
import { rewind } from '../../../src/engine/kernel/run';
import { toArray } from '../../../src/engine/kernel/vector';
import { currentTrace } from '../../../src/engine/runs/selectors';
import { narrationOf } from '../../../src/state/player/story/narration-of';
import { headlineScene } from '../../../src/state/player/story/played-run';

const t = createTranslator('en');

/** Every sentence of a play, at both paces and in its last headline. Each has the run up to the step at which it is said. */
export function toldSentences(state) {
  const trace = currentTrace(state);
  const narration = narrationOf(state);
  const keys = narration.quick().keys.map(({ claim, whole }) => ({ claim, step: whole.step }));
  const ending = { claim: headlineScene(state).claim, step: state.step };
  const scenes = toArray(narration.everyStep.telling.scenes);
  const seen = new Set();
  const isNew = (key) => !seen.has(key) && seen.add(key);
  const isSaid = (sentence) => scenes.some(({ claim }) => claim.says === sentence || claim.because === sentence);
  const endsWith = sentencesIn(ending.claim).filter((each) => !isSaid(each));
  return [
    ...[...scenes, ...keys].flatMap((scene) => sentencesIn(scene.claim).map((sentence) => ({ ...scene, sentence }))),
    ...endsWith.map((sentence) => ({ ...ending, sentence })),
  ]
    .filter(({ step, sentence }) => isNew(`${step} ${sentence.id}`))
    .map(({ claim, step, sentence }) => ({
      ...sentence,
      claim,
      step,
      entry: state.entry,
      text: () => t(sentence),
      past: () => rewind(trace, step),
    }));
}

export const sentencesIn = ({ says, because }) => [says, because].flatMap(withParts);
const withParts = (sentence) => (sentence ? [sentence, ...Object.values(sentence.parts ?? {}).flatMap(withParts)] : []);

/** The sentences that their judges reject. A judge returns true, or else what it has found. */
export const falseSentences = (sentences, judges) =>
  sentences.flatMap((told) => {
    const verdict = judges[told.id]?.(told.past(), told.values, told) ?? true;
    return verdict === true ? [] : `step ${told.step}, ${told.id}: ${told.text()} (${verdict})`;
  });

export const idOf = ({ setup }, name) => setup.processes.find((each) => each.name === name)?.id;

/** Gives one judge to several texts. */
export const judging = (ids, judge) => Object.fromEntries(ids.map((id) => [id, judge]));
