import type { Znode, ZnodeCopy, ZnodeTree } from '../../../engine/contract/znodes';
import { oncePer } from '../../../engine/kernel/once-per';
import { sceneAt, type ToldRun } from '../../../state/player/story/told-run';

export const isLastScene = (run: ToldRun, step: number): boolean =>
  sceneAt(run, step) === run.telling.scenes.length - 1;

/** The tree of the last scene, whose marks never go away. A mark on only some of the equal copies would look like a difference. */
export const restingTree = oncePer(
  (tree: ZnodeTree): ZnodeTree => ({ ...tree, znodeAt: (path) => withEqualMarks(tree.znodeAt(path)) }),
);

const withEqualMarks = oncePer((znode: Znode): Znode => {
  const running = znode.copies.filter(({ server }) => !server.isDown);
  const marked = (copy: ZnodeCopy): ZnodeCopy => {
    const equal = running.filter(({ data, difference }) => data === copy.data && difference === copy.difference);
    return equal.every(({ change }) => change === copy.change) ? copy : { ...copy, change: null };
  };
  return { ...znode, copies: znode.copies.map(marked), reference: marked(znode.reference) };
});
