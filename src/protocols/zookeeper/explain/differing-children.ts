import { oncePer } from '../../../engine/kernel/once-per';
import { mapEntries, mapGet } from '../../../engine/kernel/persistent-map';
import type { DataNode } from '../model/data/data-tree';

type Children = DataNode['children'];

/** The names of the children in which two versions of a znode differ, at any depth. */
export const differingChildren = (a: DataNode | null, b: DataNode | null): readonly string[] =>
  differingNames(a?.children ?? null, b?.children ?? null);

/** Whether a transaction has written one version and not the other. Children do not count. */
export const differ = (a: DataNode | null, b: DataNode | null): boolean =>
  a?.mzxid !== b?.mzxid || a?.aversion !== b?.aversion;

const differBelow = (a: DataNode, b: DataNode | null): boolean => differ(a, b) || differingChildren(a, b).length > 0;

const namesIn = (children: Children): readonly string[] => Array.from(mapEntries(children), ([name]) => name);

function differingNames(a: Children, b: Children): readonly string[] {
  if (a === b) return [];
  return a === null || b === null ? namesIn(a ?? b) : compared(a)(b);
}

/** A write replaces only one branch of a map. So after it, only that branch is compared again. */
const compared = oncePer((a: NonNullable<Children>) =>
  oncePer((b: NonNullable<Children>): readonly string[] => {
    if (a.key === b.key)
      return differingNames(a.left, b.left).concat(
        differBelow(a.value, b.value) ? a.key : [],
        differingNames(a.right, b.right),
      );
    return [
      ...[...mapEntries(a)].flatMap(([name, child]) => (differBelow(child, mapGet(b, name) ?? null) ? name : [])),
      ...namesIn(b).filter((name) => mapGet(a, name) === undefined),
    ];
  }),
);
