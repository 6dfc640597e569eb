import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Era } from '../../../../engine/kernel/story';
import { slice } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { cutTo, textWidth } from '../../../../ui/layout/text-width';
import { Mark, markWidth } from '../../../../ui/stage/mark';
import { At, Sign } from '../../../../ui/stage/pieces';
import type { Sizes } from '../../../../ui/stage/sizes';
import type { ServerContext } from '../../../zookeeper/model/state';
import { epochOf, shortZxid, type Zxid } from '../../../zookeeper/model/zxid';
import { tellerIn, withoutZeros } from '../../explain/overview';
import { say } from '../../explain/story/say';
import type { Service } from '../../model/state';
import { Fitted } from './fitted';
import type { Area, ServiceRow } from './layout';
import { inColumns, type ShownNode, shownTree, txnInShort } from './shown-tree';
import { TreeButton } from './tools';
import { noteOn, noteWithin } from './znode-note';

interface TreeBoxProps {
  readonly world: World<Service>;
  readonly row: ServiceRow;
  readonly sizes: Sizes;
  /** The title ends here, because the servers follow. */
  readonly titleEnd: number;
  /** A printed picture has no buttons. */
  readonly isLive: boolean;
}

const eye = 'M1 8q7 -9 14 0q-7 9 -14 0zM8 6.500a1.500 1.500 0 1 0 .010 0';
const eraOf = (zxid: Zxid): Era => Math.max(1, epochOf(zxid)) as Era;
/** A box of this width has room for two columns of znodes. */
const twoColumns = 340;

/** The tree as the leader has it, and below it the newest transactions. */
export function TreeBox({ world, row, sizes, titleEnd, isLive }: TreeBoxProps): JSX.Element {
  const t = useWords();
  const { x, y, width, height } = row.tree;
  const isPhone = row.form === 'stacked';
  const end = isPhone ? y + height : row.treeEnd;
  const teller = tellerIn(world);
  const frame = <rect className="service-box" {...row.tree} rx={12} />;
  const left = x + sizes.pad * 1.3;
  const head = isPhone ? 30 : row.serverSize + 26;
  const middle = y + head / 2 + 1;
  if (teller === null)
    return (
      <>
        {frame}
        <Fitted className="service-note" x={left} y={(y + end) / 2} room={width - 40} size={sizes.words}>
          {t(say('stage.allDown'))}
        </Fitted>
      </>
    );
  const area = end - y - head - (isPhone ? 4 : 8);
  const lines = Math.floor(area / (sizes.words * 1.45));
  const tree = shownTree(world, teller, width >= twoColumns ? 2 * lines : lines);
  const { root, nodes, hidden } = tree;
  const count = nodes.length + (hidden > 0 ? 1 : 0);
  const columns = inColumns(tree, lines);
  const inLast = columns.at(-1)?.length ?? 0;
  const inColumn = Math.max(1, columns[0]?.length ?? 0, inLast + (hidden > 0 ? 1 : 0));
  const pitch = Math.min(area / inColumn, sizes.words * 2.6);
  const room = (x + width - left) / columns.length;
  const placeOf = (column: number, line: number): Area => ({
    ...{ x: left + column * room, y: y + head + (line + 0.5) * pitch },
    ...{ width: room - sizes.pad, height: pitch },
  });
  const [name, forName] = [withoutZeros(root.name), (titleEnd - left) * 0.78];
  const largest = isPhone ? sizes.words + 2 : sizes.name * 0.9;
  const size = Math.max(sizes.kept * 0.9, Math.min(largest, (largest * forName) / textWidth(name, largest, true)));
  const title = cutTo(name, forName + 1, size, true);
  const after = left + textWidth(title, size, true) + 14;
  const last = placeOf(columns.length - 1, inLast);
  const rest = t(count === 0 ? say('stage.empty') : say('stage.more', { count: hidden }));
  const tall = Math.min(pitch - 2, sizes.kept * 1.7);
  const button = { x: last.x, y: last.y - tall / 2, width: textWidth(rest, sizes.kept) + 16, height: tall };
  return (
    <g data-testid="tree">
      {frame}
      {!isPhone && <Log {...{ world, teller, sizes }} area={{ x, y: end, width, height: y + height - end }} />}
      <text className="card-name" x={left} y={middle + size * 0.35} fontSize={size}>
        {title}
      </text>
      <Notes shown={root} x={after} y={middle} room={titleEnd - after} size={sizes.kept} />
      {columns.flatMap((all, column) =>
        all.map((shown, line) => (
          <Znode
            key={shown.path}
            {...{ shown, sizes, isLive }}
            place={placeOf(column, line)}
            rise={riseOf(shown, all.slice(0, line))}
          />
        )),
      )}
      {(hidden > 0 || count === 0) && (
        <Fitted className="service-note" x={last.x + 8} y={last.y} room={last.width} size={sizes.kept}>
          {rest}
        </Fitted>
      )}
      {hidden > 0 && isLive && <TreeButton area={button} />}
    </g>
  );
}

/** How many lines up a twig begins: at the sibling before it, or else below its parent. */
function riseOf({ depth }: ShownNode, above: readonly ShownNode[]): number {
  const line = above.findLastIndex((each) => each.depth <= depth);
  return above[line]?.depth === depth ? above.length - line : 0.55;
}

interface ZnodeProps {
  readonly shown: ShownNode;
  readonly place: Area;
  readonly sizes: Sizes;
  readonly rise: number;
  readonly isLive: boolean;
}

function Znode({ shown, place, sizes, rise, isLive }: ZnodeProps): JSX.Element {
  const { node, cause, depth, name, path } = shown;
  const height = Math.min(place.height - 4, sizes.words * 1.75);
  const stem = place.x + 8 + Math.min(depth, 4) * sizes.words;
  const from = stem + sizes.words * 0.9;
  const end = place.x + place.width;
  const label = cutTo(withoutZeros(name), (end - from) * (name.lastIndexOf('/') > 0 ? 0.62 : 0.5), height * 0.6, true);
  const token = { form: cause === null ? 'entry' : 'truncate', label, final: true } as const;
  const width = markWidth(token, height);
  const after = from + width + sizes.words * 0.6;
  return (
    <g data-znode={path}>
      <path className="service-twig" d={`M${stem} ${place.y - place.height * rise}V${place.y}H${from - 5}`} />
      <At x={from + width / 2} y={place.y}>
        <Mark {...token} era={node === null ? 'none' : eraOf(node.mzxid)} final={node !== null} height={height} />
      </At>
      <Notes shown={shown} x={after} y={place.y} room={end - after} size={Math.min(sizes.words, height * 0.72)} />
      {isLive && node && <TreeButton path={path} area={{ x: from, y: place.y - height / 2, width, height }} />}
    </g>
  );
}

interface NotesProps {
  readonly shown: ShownNode;
  readonly x: number;
  readonly y: number;
  readonly room: number;
  readonly size: number;
}

/** Whose it is, what it holds or why it is gone, and who watches it. */
function Notes({ shown, x, y, room, size }: NotesProps): JSX.Element {
  const t = useWords();
  const { owner, watchers } = shown;
  const widthOf = (text: string): number => (text === '' ? 0 : textWidth(text, size, true) + size * 0.6);
  const names = watchers.length > 4 ? `×${watchers.length}` : watchers.join(' ');
  const long = t(say('stage.watches', { names, count: watchers.length }));
  const [ofOwner, eyeWidth] = [
    owner === null ? '' : t(say('stage.of', { name: owner })),
    names === '' ? 0 : size * 1.2,
  ];
  // In a narrow column, the bare name leaves room for the watchers.
  const isTight = names !== '' && widthOf(ofOwner) + eyeWidth + textWidth(names, size) > room;
  const whose = isTight ? (owner ?? '') : ofOwner;
  const free = room - widthOf(whose) - eyeWidth;
  const watching = names === '' ? '' : widthOf(noteOn(shown, t)) + widthOf(long) <= free ? long : names;
  const fitted = noteWithin(shown, t, { room: free - widthOf(watching) - 4, size });
  const sign = x + widthOf(whose) + widthOf(fitted);
  const line = { y: y + size * 0.35, fontSize: size };
  return (
    <>
      <text className="card-name" x={x} {...line}>
        {whose}
      </text>
      <text className="service-note" x={x + widthOf(whose)} {...line}>
        {fitted}
      </text>
      {watching !== '' && <Sign d={eye} x={sign + size / 2} y={y} size={size} />}
      <text className="card-words" x={sign + size * 1.25} {...line}>
        {watching}
      </text>
    </>
  );
}

interface LogProps extends Pick<TreeBoxProps, 'world' | 'sizes'> {
  readonly teller: ServerContext;
  readonly area: Area;
}

/** As many of the newest transactions as fit. Those that are not committed are open. */
function Log({ world, teller: { stable, applied }, area, sizes }: LogProps): JSX.Element {
  const t = useWords();
  const { x, y, width, height } = area;
  const [size, mark] = [sizes.kept, Math.min(sizes.cell, height - 14)];
  const first = Math.max(0, stable.history.length - 6);
  const entries = [...slice(stable.history, first)].map((txn, i) => {
    const token = {
      form: 'entry',
      label: shortZxid(txn.zxid),
      era: eraOf(txn.zxid),
      final: first + i < applied,
    } as const;
    const { id, values } = txnInShort(world, txn);
    const [text, plate] = [t(id, values), markWidth(token, mark)];
    return { token, text, plate, width: plate + textWidth(text, size, true) + size * 1.4 };
  });
  while (entries.length > 1 && entries.reduce((sum, each) => sum + each.width, sizes.pad) > width) entries.shift();
  return (
    <>
      <path className="card-disk" d={`M${x} ${y}h${width}v${height - 12}q0 12 -12 12h${24 - width}q-12 0 -12 -12z`} />
      <path className="card-line" d={`M${x} ${y}h${width}`} />
      {entries.map(({ token, text, plate }, i) => (
        <At
          key={token.label}
          x={entries.slice(0, i).reduce((sum, each) => sum + each.width, x + sizes.pad * 1.3)}
          y={y + height / 2}
        >
          <At x={plate / 2} y={0}>
            <Mark {...token} height={mark} />
          </At>
          <text
            className={i === entries.length - 1 ? 'card-words' : 'service-note'}
            x={plate + 7}
            y={size * 0.35}
            fontSize={size}
          >
            {text}
          </text>
        </At>
      ))}
    </>
  );
}
