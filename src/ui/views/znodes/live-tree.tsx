import { type KeyboardEvent, memo, use, useEffect, useId, useMemo, useRef, useState } from 'react';
import type { TreeServer, Znodes, ZnodeTree } from '../../../engine/contract/znodes';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import { type Room, useRoom } from '../../layout/use-room';
import { useStoryMeasures } from '../../layout/use-story';
import { useViewport } from '../../panels/use-viewport';
import { IsAsking } from '../../stage/ring';
import { EditLine } from './edit/edit-line';
import { verbOfKey } from './edit/row-buttons';
import { useEditor } from './edit/use-editor';
import { ancestorsOf, noWishes, type Row, withOpened } from './fold';
import { layoutOfRows, outlineOf, rowsInSight, smallestText } from './layout';
import { fontSize } from './notes';
import { pressOn, type TreeMove, treeMove } from './tree-move';
import { ContinuedRow, TreeRow } from './tree-row';
import { ZnodeDetails } from './znode-details';

interface LiveTreeProps {
  readonly znodes: Znodes;
  readonly tree: ZnodeTree;
  readonly isEditable: boolean;
  /** The process whose card is selected. The details begin with its copy. */
  readonly selected: ProcessId | null;
  readonly wanted: string | null;
}

const unmeasured: Room = { width: 800, height: 240, textSize: fontSize };
/** The rows move closer to make this much room for a form or an answer. */
const editLineEms = 1.7;
const touchTarget = 40;

/** A tree in which the user opens znodes, and the details of the chosen one. */
export const LiveTree = memo(function LiveTree({ znodes, tree, isEditable, selected, wanted }: LiveTreeProps) {
  const t = useWords();
  // A Stat, or the server that has a watch, can be the answer to a question.
  const isAsking = use(IsAsking);
  const leastRow = useStoryMeasures().isHandheld ? touchTarget : 0;
  const activeId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame) ?? unmeasured;
  const [wishes, setWishes] = useState(noWishes);
  const [chosenId, choose] = useState(wanted);
  const [server, chooseServer] = useState<ProcessId | null>(null);
  const editor = useEditor(znodes, tree, frame);
  const editedPath = editor.edit?.row;
  const sentPath = editor.edit?.sent?.path;
  const outline = useMemo(() => {
    const shown = new Set([chosenId, editedPath, sentPath].flatMap((path) => path ?? []));
    const height = room.height - (editedPath === undefined ? 0 : editLineEms * room.textSize);
    return outlineOf(tree, { ...room, height }, { ...wishes, shown }, leastRow);
  }, [tree, room, wishes, chosenId, editedPath, sentPath, leastRow]);
  const { rows } = outline;
  const chosenIndex = useMemo(() => rows.findIndex(({ id }) => id === chosenId), [rows, chosenId]);
  const editedIndex = useMemo(() => nearestRow(rows, editedPath), [rows, editedPath]);
  const [chosen, edited] = [rows[chosenIndex], rows[editedIndex]];
  const sight = { scrollTop: useViewport(frame).scrollTop, height: room.height };
  const layout = layoutOfRows(tree, outline, rowsInSight(outline, sight, [chosenIndex, editedIndex]), t);
  useEffect(() => {
    // The details take some of the room, which can push the row out of sight.
    if (chosenId !== null && room !== unmeasured)
      document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [chosenId, activeId, room]);

  const move = ({ type, row }: TreeMove): void => {
    if (type === 'open') setWishes(withOpened(wishes, row));
    if (type === 'close') setWishes({ ...wishes, closed: new Set(wishes.closed).add(row.path) });
    // A gap is never chosen: the keys step through its znodes, each of which gets a row meanwhile.
    const isUpwards =
      type === 'choose' && chosen !== undefined && rows.findIndex(({ id }) => id === row.id) < chosenIndex;
    choose(row.isGap ? (tree.childrenOf(row.path)[row.from + (isUpwards ? row.hidden - 1 : 0)]?.path ?? null) : row.id);
  };
  const press = (row: Row, column: TreeServer | undefined): void => {
    if (column) chooseServer(column.id);
    move(column ? { type: 'choose', row } : row.id === chosenId && row.isOpen ? { type: 'close', row } : pressOn(row));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget) return;
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // Until a znode is chosen, the other keys step through the run.
    const from = chosen ?? (event.key === 'ArrowDown' || event.key === 'Enter' ? rows[0] : undefined);
    const next = from && treeMove(rows, from, event.key);
    const verb = isEditable && verbOfKey(event.key);
    if (next) move(next);
    else if (verb && chosen) editor.begin(verb, chosen.path);
    else if (edited && event.key === 'Escape') editor.close();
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
        {layout.rows.map((row) => (
          <TreeRow
            key={row.id}
            row={row}
            layout={layout}
            id={row.id === chosenId ? activeId : undefined}
            begin={isEditable && !row.isGap ? (verb) => editor.begin(verb, row.path) : null}
            form={row.id === edited?.id && <EditLine editor={editor} />}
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

/** The index of the row of a path, or -1 without one. A deleted znode leaves its answer to its nearest ancestor. */
function nearestRow(rows: readonly Row[], path: string | undefined): number {
  const paths = path === undefined ? [] : [...ancestorsOf(path), path];
  return rows.findLastIndex(({ id }) => paths.includes(id));
}
