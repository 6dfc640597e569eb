import { toArray } from '../../../engine/kernel/vector';
import { playedIn } from './played';

/** Why the last winner of a run has won: the last part of the text's id, and its values. The lines are separated by "; ". */
export function reasonForWin(entry, frontMatter: string, commands: string) {
  const trace = playedIn(entry, `---\n${frontMatter}\n---\n${commands}`.replaceAll('; ', '\n'));
  const { milestone, result } = entry.story.elections;
  const { process, step, at } = toArray(trace.milestones).findLast((each) => each.milestone === milestone);
  const { because } = result(trace, { process, step, at });
  return because && { [because.id.split('.').at(-1)]: because.values };
}
