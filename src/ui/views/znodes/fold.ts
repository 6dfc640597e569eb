import { oncePer } from '../../../engine/kernel/once-per';
import { interests, type Znode, type ZnodeTree } from '../../../engine/kernel/znodes';

/** A znode in the picture, or the line that stands for the rest of its children. */
export interface Twig {
  /** Unique in the tree. That of a znode is its path. */
  readonly id: string;
  readonly znode: Znode;
  readonly isRest: boolean;
  /** How many children of the znode the picture leaves out. */
  readonly hidden: number;
  readonly children: readonly Twig[];
}

export interface Wishes {
  /** How many children the user wants to see, by the path of their parent. */
  readonly opened: ReadonlyMap<string, number>;
  /** This path shows even if it does not fit. */
  readonly wanted: string | null;
}

/** No view has room for more. */
const mostTried = 80;

/** As much of a tree as `fits`, the most interesting znodes first. The user's wishes count even if they do not fit. */
export function folded(tree: ZnodeTree, fits: (root: Twig) => boolean, wishes: Wishes): Twig {
  const candidatesIn = ({ path, interest }: Znode): readonly Znode[] =>
    interest === 'internal' ? [] : mostInteresting(tree.childrenOf(path));
  const shown = new Set<Znode>();
  let waiting = [...candidatesIn(tree.root)];
  for (let tried = 0; tried < mostTried; tried++) {
    const next = waiting.shift();
    if (next === undefined) break;
    shown.add(next);
    if (fits(twigOf(tree.root, tree, (znode) => candidatesIn(znode).filter((child) => shown.has(child)))))
      waiting = [...waiting, ...candidatesIn(next)].sort(byInterest);
    else shown.delete(next);
  }
  return twigOf(tree.root, tree, ({ path }) => {
    const count = wishes.opened.get(path);
    if (count === 0) return [];
    return tree
      .childrenOf(path)
      .filter((child, i) => shown.has(child) || i < (count ?? 0) || `${wishes.wanted}/`.startsWith(`${child.path}/`));
  });
}

const byInterest = (a: Znode, b: Znode): number => interests.indexOf(a.interest) - interests.indexOf(b.interest);
const mostInteresting = oncePer((all: readonly Znode[]) => all.toSorted(byInterest).slice(0, mostTried / 4));

function twigOf(znode: Znode, tree: ZnodeTree, shownIn: (parent: Znode) => readonly Znode[]): Twig {
  const all = tree.childrenOf(znode.path);
  const some = shownIn(znode);
  // "1 more" would take the line that the znode itself needs.
  const shown = some.length > 0 && some.length === all.length - 1 ? all : some;
  const hidden = all.length - shown.length;
  const children = shown.map((child) => twigOf(child, tree, shownIn));
  if (hidden > 0 && shown.length > 0)
    children.push({ id: `${znode.path}/`, znode, isRest: true, hidden, children: [] });
  return { id: znode.path, znode, isRest: false, hidden, children };
}
