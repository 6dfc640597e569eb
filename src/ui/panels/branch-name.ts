import type { Translate } from '../../engine/i18n/translator';
import { commandsAfter } from '../../engine/runs/command-text';
import type { Branch } from '../../engine/runs/made-run';
import { sentenceOfAct } from '../../state/player/acts/act-sentence';
import type { PlayerState } from '../../state/player/contract';

/** The name that the user gave the branch, or else what the story says about the act that started it. */
export function branchName({ name, parent, id, trace }: Branch, state: PlayerState, t: Translate): string {
  if (parent === null) return name || t('branches.first');
  const [began] = commandsAfter(trace, parent.step, state.entry);
  // A new branch has the name of its command.
  const says = began?.text === name ? sentenceOfAct({ ...state, branch: id }, began.step) : null;
  if (says !== null) return t(says).replace(/[.。]$/, '');
  return name || t('branches.numbered', { number: id });
}
