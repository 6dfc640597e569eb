import { type HTMLAttributes, type JSX, type ReactNode, use, useState } from 'react';
import type { TreeServer } from '../../../engine/contract/znodes';
import { useWords } from '../../../engine/i18n/use-words';
import { IsAsking } from '../../stage/ring';
import { placeButtons, type Verb } from './edit/place-buttons';
import { RowButtons } from './edit/row-buttons';
import type { PlacedRow, TreeLayout } from './layout';
import { describe } from './notes';
import { ContinuedHead, RowDrawing } from './row-drawing';

interface TreeRowProps {
  readonly row: PlacedRow;
  readonly layout: TreeLayout;
  /** Only the chosen row has one. */
  readonly id: string | undefined;
  /** Null if the user cannot change this row. */
  readonly begin: ((verb: Verb) => void) | null;
  readonly form: ReactNode;
  /** Gets the server whose column was clicked. */
  press(server: TreeServer | undefined): void;
}

export function TreeRow({ row, layout, id, begin, form, press }: TreeRowProps): JSX.Element {
  const t = useWords();
  const isAsking = use(IsAsking);
  const [isHovered, setHovered] = useState(false);
  const { znode, name, suffix, stems, isOpen, hidden } = row;
  const { scale, servers, cellsLeft, cellWidth } = layout;
  const buttons = begin && placeButtons(row, layout, { isChosen: id !== undefined, isHovered }, t);
  return (
    <RowFrame
      layout={layout}
      place={row}
      id={id}
      role="treeitem"
      // biome-ignore lint/correctness/usePlaywrightValidDescribeCallback: this `describe` is no test
      aria-label={znode ? [znode.name + suffix, ...describe(znode, isAsking, t)].join(', ') : name}
      aria-level={stems.length + 1}
      aria-expanded={isOpen || hidden > 0 ? isOpen : undefined}
      aria-selected={id !== undefined}
      data-znode={znode?.path}
      controls={
        begin && (
          <>
            {buttons && <RowButtons buttons={buttons} begin={begin} />}
            {form}
          </>
        )
      }
      onPointerEnter={({ pointerType }) => setHovered(pointerType === 'mouse')}
      onPointerLeave={() => setHovered(false)}
      onClick={({ clientX, target, currentTarget }) => {
        if (target !== currentTarget && !(target instanceof SVGElement)) return;
        const x = (clientX - currentTarget.getBoundingClientRect().left) / scale;
        press(znode ? servers[Math.floor((x - cellsLeft) / cellWidth)] : undefined);
      }}
    >
      <RowDrawing row={buttons ? { ...row, notes: buttons.notes } : row} layout={layout} />
    </RowFrame>
  );
}

export const ContinuedRow = ({ layout }: { readonly layout: TreeLayout }): JSX.Element => (
  <RowFrame layout={layout} place={{ half: 1, line: 0, skipped: 0 }} aria-hidden>
    <ContinuedHead layout={layout} />
  </RowFrame>
);

interface RowFrameProps extends HTMLAttributes<HTMLDivElement> {
  readonly layout: TreeLayout;
  readonly place: Pick<PlacedRow, 'half' | 'line' | 'skipped'>;
  readonly controls?: ReactNode;
}

/** Each row is an HTML element around its drawing, so the head can stay in sight while the others scroll. */
const RowFrame = ({
  layout: { width, pitch, scale, continued },
  place: { half, line, skipped },
  controls,
  children,
  ...rest
}: RowFrameProps): JSX.Element => (
  <div
    className="znodes-row"
    style={continued === null ? { marginTop: skipped * pitch * scale } : { gridRow: line + 1, gridColumn: half + 1 }}
    data-head={line === 0 || undefined}
    {...rest}
  >
    <svg aria-hidden="true" viewBox={`0 ${-pitch / 2} ${width} ${pitch}`} width={width * scale} height={pitch * scale}>
      {children}
    </svg>
    {controls}
  </div>
);
