import type { Sentence } from '../../../engine/kernel/sentence';
import { at, slice, toArray } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { type Exercise, type Speech, type Wording, worded } from '../model/exercise';
import { type Given, verdictsOf } from '../model/round';
import { answerText } from '../model/sheet';

export interface Verdict {
  readonly claim: string;
  readonly reason: string;
  /** Why the user's answer is wrong, or the right reason or order. */
  readonly remark: string;
}

/** What the page says after the last answer. */
export function verdictOf(exercise: Exercise, given: Given, speech: Speech): Verdict {
  const say = (wording: Wording | null | undefined): string => worded(wording ?? [], speech.language, speech.words);
  const t = (id: string, values = {}): string => speech.words({ id: `study.verdict.${id}`, values });
  const verdicts = verdictsOf(exercise, given);
  const [says, reason] = [say(exercise.says), say(exercise.because)];
  if (exercise.kind === 'server') {
    const remark = t('decisions', { right: verdicts.filter(Boolean).length, all: verdicts.length });
    return { claim: says, reason, remark };
  }
  const [prediction, why] = exercise.prompts;
  const [mine = null] = given;
  if (exercise.kind === 'goal' && mine === null && prediction.answer === '')
    return { claim: t('unreached'), reason, remark: '' };
  if (verdicts[0]) {
    const remark = why && !verdicts[1] ? t('reason', { reason: answerText(why, why.answer, speech) }) : '';
    return { claim: t(remark === '' ? 'right' : 'half', { says }), reason, remark };
  }
  if (exercise.kind === 'goal') {
    const acts = actsIn(exercise).map((act) => speech.words(act));
    return { claim: says, reason, remark: t('commands', { commands: acts.join(' ') }) };
  }
  const isOrder = prediction.input === 'order';
  // Alone, the text of an option is no sentence.
  const isBare = prediction.options.some(({ label }) => label === exercise.says);
  if (mine === null)
    return {
      claim: isBare ? t('answer', { says }) : says,
      reason,
      remark: isOrder ? answerText(prediction, prediction.answer, speech) : '',
    };
  if (isOrder) {
    // What the question says can be a part that the user had right. So correct the first mistake.
    const [real, chosen] = [prediction.answer.split(' '), mine.split(' ')];
    const labels = real.map((name) => answerText(prediction, name, speech));
    const place = real.findIndex((name, i) => name !== chosen[i]);
    const order = labels.map((label, i) => `(${i + 1})\u00a0${label}`).join(' ');
    const remark = t('yourOrder', { order, mine: chosen.map((name) => real.indexOf(name) + 1).join('–') });
    return { claim: t('misplaced', { number: place + 1, says: labels[place] }), reason, remark };
  }
  const option = prediction.options.find(({ name }) => name === mine);
  return {
    claim: t(prediction.input === 'process' && mine !== 'nobody' ? 'not' : isBare ? 'instead' : 'wrong', {
      says,
      mine,
    }),
    reason,
    remark:
      say(option?.not) ||
      speech.words({ id: 'study.youSaid', values: { answer: answerText(prediction, mine, speech) } }),
  };
}

/** The way to a goal, as the story tells its acts. */
export function actsIn({ entry, whole, prompts: [{ past }] }: Exercise): readonly Sentence[] {
  const scenes = toArray(tell(whole, entry.story).scenes);
  return [...slice(whole.interventions, past.interventions.length)].flatMap(({ step }) => {
    const scene = scenes.find((each) => each.step === step);
    const done = at(whole.steps, step);
    return scene?.claim.says ?? (done === undefined ? [] : entry.portrait.narrate(whole, done).slice(0, 1));
  });
}
