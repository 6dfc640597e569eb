import type { JSX, SVGProps } from 'react';
import { eraColour, eraInk } from '../../stage/era-colour';
import { type Note, sizes } from './label';
import { linkTo, notePitch, type PlacedTwig, type TreeLayout } from './layout';

interface TreeDrawingProps {
  readonly layout: TreeLayout;
  /** Makes a twig an item that the user can choose. A printed tree has none. */
  readonly itemOf?: (twig: PlacedTwig) => SVGProps<SVGGElement>;
}

export function TreeDrawing({ layout: { twigs, isIndented }, itemOf }: TreeDrawingProps): JSX.Element {
  return (
    <>
      <path
        d={twigs.map((twig) => linkTo(twig, isIndented)).join('')}
        fill="none"
        stroke="var(--ink-3)"
        strokeWidth={2}
      />
      {twigs.map((twig) => (
        <g key={twig.id} transform={`translate(${twig.x} ${twig.y})`} {...itemOf?.(twig)}>
          <Plate twig={twig} />
          {twig.label.notes.map(({ kind, text, x, line }) => (
            <g key={kind} transform={`translate(${x} ${line * notePitch})`}>
              {kind === 'watch' && <path d={eye} fill="none" stroke="var(--ink)" strokeWidth={1.7} />}
              <text x={kind === 'watch' ? sizes.eye : 0} y={6} fontSize={sizes.note} {...noteLooks[kind]}>
                {text}
              </text>
            </g>
          ))}
        </g>
      ))}
    </>
  );
}

const eye = 'M1 0q9 -12 18 0q-9 12 -18 0zM10 -2a2 2 0 1 0 .01 0';

const noteLooks: Readonly<Record<Note['kind'], SVGProps<SVGTextElement>>> = {
  data: { fill: 'var(--ink)' },
  change: { fill: 'var(--ink)', fontWeight: 700 },
  lag: { fill: 'var(--vote-ink)', fontWeight: 650 },
  absent: { fill: 'var(--ink-2)' },
  life: { fill: 'var(--ink-2)' },
  watch: { fill: 'var(--ink)' },
};

/** Solid: it has just changed. Round: it is not persistent. Dashed: the server does not have it. */
function Plate({ twig }: { readonly twig: PlacedTwig }): JSX.Element {
  const { znode, label, isRest } = twig;
  const { ink, ...look } = lookOf(twig);
  return (
    <>
      <rect
        y={-sizes.plate / 2}
        width={label.plate}
        height={sizes.plate}
        rx={znode.life ? sizes.plate / 2 : 5}
        strokeWidth={2}
        {...look}
      />
      <text
        x={label.plate / 2}
        y={6.5}
        textAnchor="middle"
        fill={ink}
        fontSize={sizes.name}
        fontWeight={isRest || znode.interest === 'internal' ? 400 : 650}
        textDecoration={!isRest && znode.change === 'deleted' ? 'line-through' : undefined}
      >
        {label.name}
      </text>
    </>
  );
}

function lookOf({
  znode: { exists, era, change, lag },
  isRest,
}: PlacedTwig): SVGProps<SVGRectElement> & { readonly ink: string } {
  if (isRest) return { fill: 'transparent', ink: 'var(--ink-2)' };
  const line = lag === null ? 'var(--ink-2)' : 'var(--vote-ink)';
  if (!exists) return { fill: 'var(--ground)', stroke: line, strokeDasharray: '5 4', ink: line };
  if (change !== null) return { fill: eraInk(era), ink: 'var(--on)' };
  return { fill: eraColour(era, '-soft'), stroke: lag === null ? 'none' : line, ink: 'var(--ink)' };
}
