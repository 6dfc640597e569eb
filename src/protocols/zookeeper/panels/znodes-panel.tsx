import { type JSX, type KeyboardEvent, type MouseEvent, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { processOf } from '../../../engine/kernel/world';
import { useViewport } from '../../../ui/panels/use-viewport';
import { rowWindow, scrollToRow } from '../../../ui/panels/windowing';
import { contextOf } from '../explain/ensemble';
import type { DataNode, DataTree } from '../model/data/data-tree';
import { ZnodeDetail } from './znode-detail';
import { treeMove, type ZnodeRow, znodeRows } from './znode-rows';
import type { ZooKeeperPanelProps } from './zookeeper-panel';

/** The znode tree in the memory of a server, with the details of the selected znode. */
export function ZnodesPanel({ process, before }: ZooKeeperPanelProps): JSX.Element {
  const t = useWords();
  const context = contextOf(process);
  if (context === null) return <p className="panel-note">{t('zookeeper.panel.znodes.down')}</p>;
  const earlier = before === null ? null : (contextOf(processOf(before, process.id))?.tree ?? null);
  return <ZnodeTree tree={context.tree} before={earlier} />;
}

const closedAtFirst: ReadonlySet<string> = new Set(['/zookeeper']);

interface ZnodeTreeProps {
  readonly tree: DataTree;
  readonly before: DataTree | null;
  /** The path that is selected at first. */
  readonly wanted?: string;
  /** What clients add to the row of a znode, and to its details. */
  markOf?(path: string, node: DataNode): string;
  detailOf?(path: string, node: DataNode): JSX.Element;
  /** Comes between the tree and the details. */
  readonly children?: JSX.Element;
}

export function ZnodeTree({ tree, before, markOf, detailOf, children, ...props }: ZnodeTreeProps): JSX.Element {
  const t = useWords();
  const [closed, setClosed] = useState(closedAtFirst);
  const [wanted, choose] = useState(props.wanted ?? '/');
  const scroller = useRef<HTMLDivElement>(null);
  const viewport = useViewport(scroller);
  const rows = useMemo(() => znodeRows(tree, before, closed), [tree, before, closed]);
  const chosen = nearestRow(rows, wanted);
  const { first, end, offset } = rowWindow({ ...viewport, count: rows.length });

  const toggle = (path: string, open: boolean): void => {
    setClosed((known) => (open ? without(known, path) : new Set([...known, path])));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const move = treeMove(rows, chosen.path, event.key);
    if (move === null) return;
    // Stop the event, because the page uses arrow keys to step through the run.
    event.preventDefault();
    event.stopPropagation();
    if (move.type !== 'choose') return toggle(move.path, move.type === 'open');
    choose(move.path);
    const row = rows.findIndex(({ path }) => path === move.path);
    if (scroller.current !== null) scroller.current.scrollTop = scrollToRow({ ...viewport, count: rows.length }, row);
  };
  const onClick = ({ target }: MouseEvent): void => {
    const item = target instanceof Element ? target.closest('[data-path]') : null;
    const row = rows.find(({ path }) => path === item?.getAttribute('data-path'));
    if (row === undefined || !(target instanceof Element)) return;
    choose(row.path);
    if (row.isOpen !== null && target.closest('.znode-twist') !== null) toggle(row.path, !row.isOpen);
  };

  return (
    <>
      <div
        className="znode-tree"
        role="tree"
        tabIndex={0}
        aria-label={t('zookeeper.panel.znodes.tree')}
        aria-activedescendant={znodeId(chosen.path)}
        ref={scroller}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        <div role="presentation" style={{ height: offset }} />
        {rows.slice(first, end).map((row) => (
          <ZnodeItem
            key={row.path}
            row={row}
            height={viewport.rowHeight}
            isChosen={row.path === chosen.path}
            mark={markOf?.(row.path, row.node) ?? ''}
          />
        ))}
        <div role="presentation" style={{ height: (rows.length - end) * viewport.rowHeight }} />
      </div>
      {children}
      <ZnodeDetail path={chosen.path} node={chosen.node} />
      {detailOf?.(chosen.path, chosen.node)}
    </>
  );
}

function without(paths: ReadonlySet<string>, path: string): ReadonlySet<string> {
  return new Set([...paths].filter((other) => other !== path));
}

/** The row of a path, or of its nearest visible ancestor. */
function nearestRow(rows: readonly ZnodeRow[], path: string): ZnodeRow {
  const isAbove = (row: ZnodeRow): boolean => row.path === path || row.path === '/' || path.startsWith(`${row.path}/`);
  const found = rows.filter(isAbove).at(-1) ?? rows[0];
  if (found === undefined) throw new Error('a tree always has its root');
  return found;
}

const znodeId = (path: string): string => `znode-${encodeURIComponent(path)}`;

interface ZnodeItemProps {
  readonly row: ZnodeRow;
  readonly height: number;
  readonly isChosen: boolean;
  readonly mark: string;
}

/** No row has room for more, and data can be a megabyte long. */
const longestInRow = 100;

function ZnodeItem({ row, height, isChosen, mark }: ZnodeItemProps): JSX.Element {
  const t = useWords();
  const { path, name, node, level, isOpen, position, siblings, change } = row;
  return (
    <div
      id={znodeId(path)}
      className={`znode${change === 'same' ? '' : ' is-changed'}${isChosen ? ' is-chosen' : ''}`}
      role="treeitem"
      tabIndex={-1}
      data-path={path}
      aria-level={level}
      aria-posinset={position}
      aria-setsize={siblings}
      aria-expanded={isOpen ?? undefined}
      aria-selected={isChosen}
      style={{ height, paddingInlineStart: `${level - 1}em` }}
    >
      <span className="znode-twist" aria-hidden="true">
        {isOpen === null ? '' : isOpen ? '▾' : '▸'}
      </span>
      {name}
      <b> {mark} </b>
      <span>{node.data ? JSON.stringify(node.data.slice(0, longestInRow)) : ''}</span>
      {change === 'same' ? null : <i>{t(`zookeeper.panel.znodes.${change}`)}</i>}
    </div>
  );
}
