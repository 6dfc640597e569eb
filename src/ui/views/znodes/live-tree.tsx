import { type KeyboardEvent, memo, use, useEffect, useId, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { TreeServer, ZnodeTree } from '../../../engine/kernel/znodes';
import { type Room, useRoom } from '../../layout/use-room';
import { IsAsking } from '../../stage/ring';
import { noWishes, type Row, withOpened } from './fold';
import { layoutOf, smallestText } from './layout';
import { fontSize } from './notes';
import { pressOn, type TreeMove, treeMove } from './tree-move';
import { ContinuedRow, TreeRow } from './tree-row';
import { ZnodeDetails } from './znode-details';

interface LiveTreeProps {
  readonly tree: ZnodeTree;
  /** The process whose card is selected. The details begin with its copy. */
  readonly selected: ProcessId | null;
  readonly wanted: string | null;
}

const unmeasured: Room = { width: 800, height: 240, textSize: fontSize };

/** A tree in which the user opens znodes, and the details of the chosen one. */
export const LiveTree = memo(function LiveTree({ tree, selected, wanted }: LiveTreeProps) {
  const t = useWords();
  // A Stat, or the server that has a watch, can be the answer to a question.
  const isAsking = use(IsAsking);
  const activeId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame) ?? unmeasured;
  const [wishes, setWishes] = useState(noWishes);
  const [chosenId, choose] = useState(wanted);
  const [server, chooseServer] = useState<ProcessId | null>(null);
  const shown = chosenId === null ? wishes.shown : new Set(wishes.shown).add(chosenId);
  const layout = layoutOf(tree, room, { ...wishes, shown }, t);
  const { rows } = layout;
  const chosen = rows.find(({ id }) => id === chosenId);
  useEffect(() => {
    // The details take some of the room, which can push the row out of sight.
    if (chosenId !== null && room !== unmeasured)
      document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [chosenId, activeId, room]);

  const move = ({ type, row }: TreeMove): void => {
    if (type === 'open') setWishes(withOpened(wishes, tree, row));
    if (type === 'close') setWishes({ ...wishes, closed: new Set(wishes.closed).add(row.path) });
    // A gap is never chosen: the keys step through its znodes, each of which gets a row meanwhile.
    const isUpwards =
      type === 'choose' && chosen !== undefined && rows.findIndex(({ id }) => id === row.id) < rows.indexOf(chosen);
    choose(row.isGap ? (tree.childrenOf(row.path)[row.from + (isUpwards ? row.hidden - 1 : 0)]?.path ?? null) : row.id);
  };
  const press = (row: Row, column: TreeServer | undefined): void => {
    if (column) chooseServer(column.id);
    move(column ? { type: 'choose', row } : row === chosen && row.isOpen ? { type: 'close', row } : pressOn(row));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // Until a znode is chosen, the other keys step through the run.
    const from = chosen ?? (event.key === 'ArrowDown' || event.key === 'Enter' ? rows[0] : undefined);
    const next = from && treeMove(rows, from, event.key);
    if (next) move(next);
    else if (chosen && event.key === 'Escape') choose(null);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <div
        ref={frame}
        className="znodes-tree"
        role="tree"
        tabIndex={0}
        aria-label={t('znodes.title')}
        aria-activedescendant={chosen && activeId}
        onKeyDown={onKeyDown}
      >
        {rows.map((row) => (
          <TreeRow
            key={row.id}
            row={row}
            layout={layout}
            id={row === chosen ? activeId : undefined}
            press={(column) => press(row, column)}
          />
        ))}
        {layout.continued !== null && <ContinuedRow layout={layout} />}
      </div>
      {chosen && !isAsking && (
        <ZnodeDetails
          tree={tree}
          path={chosen.path}
          process={server ?? selected}
          textSize={Math.max(smallestText, 0.85 * room.textSize)}
          choose={chooseServer}
          close={() => {
            choose(null);
            frame.current?.focus();
          }}
        />
      )}
    </>
  );
});
