import type { Cause, CausePart } from '../../engine/contract/cause';
import type { Token } from '../../engine/contract/story';
import type { ProcessId } from '../../engine/kernel/ids';

export interface Answer {
  readonly name: string;
  /** Null if it is missing. */
  readonly token: Token | null;
}

/** More equal answers share one mark. */
const mostMarks = 3;

/** The answers from which a process decides a transaction. `missing` says why it lacks some. */
export function votesCause(process: ProcessId, answers: readonly Answer[], missing: 'late' | 'unfound'): Cause {
  const yes = answers.filter(({ token }) => token !== null && token.form !== 'veto');
  const no = answers.filter(({ token }) => token?.form === 'veto');
  const absent = answers.filter(({ token }) => token === null);
  const joined = (group: readonly Answer[], id: string): readonly CausePart[] => {
    const values = { who: group.map(({ name }) => name), count: group.length, of: answers.length };
    const label = { id: `story.cause.${id}`, values };
    return group.slice(0, 1).map(({ token }) => (token ? { shows: token, label } : { shows: '?', label }));
  };
  const agreed = yes.length > mostMarks ? joined(yes, 'yes') : yes.flatMap((each) => joined([each], 'yes'));
  // After a No, the other answers do not matter.
  return { process, parts: [...agreed, ...(no.length > 0 ? joined(no, 'no') : joined(absent, missing))] };
}
