import type { Cause } from '../../engine/contract/cause';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Sentence } from '../../engine/kernel/sentence';

export interface Answer {
  readonly name: string;
  /** Null if it is missing. */
  readonly isYes: boolean | null;
}

/** The answers from which a process decides a transaction. `missing` says why it lacks some. */
export function votesCause(
  process: ProcessId,
  answers: readonly Answer[],
  missing: 'late' | 'unfound',
  yesName = 'Yes',
): Cause {
  const namesOf = (answer: Answer['isYes']): readonly string[] =>
    answers.filter(({ isYes }) => isYes === answer).map(({ name }) => name);
  const note = (id: string, who: readonly string[]): Sentence => ({
    id: `story.cause.${id}`,
    values: { who, count: who.length, of: answers.length },
  });
  const [no, absent] = [namesOf(false), namesOf(null)];
  // After a No, the other answers do not matter.
  if (no.length > 0) return { process, lines: [['No', note('no', no)], ['No', note('who', no)], ['No']] };
  const count = [`${namesOf(true).length}/${answers.length}`, yesName];
  return { process, lines: absent.length > 0 ? [[...count, note(missing, absent)], count] : [count] };
}
