import type { Translate } from '../../../engine/i18n/translator';
import type { StepIndex } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import { ownCommandsAfter } from '../../../engine/runs/command-text';
import { currentTrace } from '../../../engine/runs/selectors';
import { sharedSteps } from '../branches/branches';
import type { PlayerState } from '../contract';
import { sentenceOfAct } from './act-sentence';

/** What a run is about. If the user has acted, the summary lists the acts, because that of the scenario no longer fits. */
export function headingOf(state: PlayerState, t: Translate): Pick<PlayerState, 'title' | 'summary'> {
  const acts = actsAfter(state, sharedSteps(state)).map(({ says }) => withFullStop(t(says), t));
  const { title, summary } = state;
  return { title, summary: acts.length > 0 ? acts.join(' ') : summary };
}

/** A request has no full stop, but needs one between other sentences. */
const withFullStop = (text: string, t: Translate): string => t('share.sentence', { text: text.replace(/[.。]$/, '') });

/** More would not fit above a picture. */
const mostActs = 5;

/** The first acts after a step, and what the story says about them. */
const actsAfter = (
  state: PlayerState,
  after: StepIndex,
): readonly { readonly step: number; readonly says: Sentence }[] =>
  ownCommandsAfter(currentTrace(state), after, state.entry)
    .slice(0, mostActs)
    .flatMap(({ step }) => {
      const says = sentenceOfAct(state, step);
      return says === null ? [] : [{ step, says }];
    });
