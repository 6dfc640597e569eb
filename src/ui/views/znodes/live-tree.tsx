import { type KeyboardEvent, memo, type SVGProps, useEffect, useId, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { ZnodeTree } from '../../../engine/kernel/znodes';
import { useRoom } from '../../layout/use-room';
import type { Wishes } from './fold';
import { sizes } from './label';
import { layoutOf, type PlacedTwig } from './layout';
import { TreeDrawing } from './tree-drawing';
import { pressOn, type TreeMove, treeMove } from './tree-move';
import { ZnodeDetails } from './znode-details';

interface LiveTreeProps {
  readonly tree: ZnodeTree;
  readonly title: string;
  readonly wanted: string | null;
}

/** A click opens only this many more children, so that the page stays fast. */
const openedAtOnce = 200;
const unmeasured = { width: 800, height: 240, textSize: sizes.name };

/** A tree in which the user opens znodes, and the details of the chosen one. */
export const LiveTree = memo(function LiveTree({ tree, title, wanted }: LiveTreeProps) {
  const t = useWords();
  const activeId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame) ?? unmeasured;
  const [opened, setOpened] = useState<Wishes['opened']>(new Map());
  const [chosenId, choose] = useState(wanted);
  const scale = room.textSize / sizes.name;
  const layout = layoutOf(
    tree,
    { width: room.width / scale, height: room.height / scale },
    { opened, wanted: chosenId },
    t,
  );
  const { twigs, width, height } = layout;
  const chosen = twigs.find(({ id }) => id === chosenId);
  useEffect(() => {
    if (chosenId !== null) document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [chosenId, activeId]);

  const move = ({ type, twig: { id, znode, isRest } }: TreeMove): void => {
    const count = opened.get(znode.path) ?? 0;
    if (type !== 'choose') setOpened(new Map(opened).set(znode.path, type === 'open' ? count + openedAtOnce : 0));
    choose(type === 'open' && isRest ? (tree.childrenOf(znode.path)[count]?.path ?? null) : id);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // Until a znode is chosen, the other keys step through the run.
    const from = chosen ?? (event.key === 'ArrowDown' || event.key === 'Enter' ? twigs[0] : undefined);
    const next = from && treeMove(twigs, from, event.key);
    if (next) move(next);
    else if (chosen && event.key === 'Escape') choose(null);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const itemOf = (twig: PlacedTwig): SVGProps<SVGGElement> => {
    const isOpen = twig.children.length > 0;
    return {
      id: twig === chosen ? activeId : undefined,
      role: 'treeitem',
      'aria-label': [twig.label.name, ...twig.label.notes.map(({ text }) => text)].join(', '),
      'aria-level': twig.depth + 1,
      'aria-expanded': isOpen || twig.hidden > 0 ? isOpen : undefined,
      'aria-selected': twig === chosen,
      onClick: () => move(twig === chosen && isOpen ? { type: 'close', twig } : pressOn(twig)),
    };
  };
  return (
    <>
      <div
        ref={frame}
        className="znodes-tree"
        role="tree"
        tabIndex={0}
        aria-label={title}
        aria-activedescendant={chosen && activeId}
        onKeyDown={onKeyDown}
      >
        <svg role="presentation" viewBox={`0 0 ${width} ${height}`} width={width * scale} height={height * scale}>
          <TreeDrawing layout={layout} itemOf={itemOf} />
        </svg>
      </div>
      {chosen && (
        <ZnodeDetails
          znode={chosen.znode}
          detail={tree.detailOf(chosen.znode.path)}
          close={() => {
            choose(null);
            frame.current?.focus();
          }}
        />
      )}
    </>
  );
});
