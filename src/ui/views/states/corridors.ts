import type { Arrow, Drawing, DrawnState, Span } from '../../../engine/contract/diagram';
import { assert } from '../../../engine/kernel/assert';

type Axis = 'columns' | 'rows';

/** The free cells between two states that face each other. Their arrows are straight, and run side by side. */
export interface Corridor {
  /** `columns` if it leads from one column to another. */
  readonly along: Axis;
  /** The left or upper state, and the other one. */
  readonly first: DrawnState;
  readonly second: DrawnState;
  readonly lanes: Span;
  readonly arrows: readonly Arrow[];
}

export function stateIn({ states }: Drawing, id: string): DrawnState {
  const state = states.find((each) => each.id === id);
  assert(state !== undefined, 'an arrow joins drawn states');
  return state;
}

export function corridorsOf(drawing: Drawing): readonly Corridor[] {
  const labelled = drawing.arrows.filter(({ label }) => label !== null);
  const between = (a: DrawnState, b: DrawnState): readonly Arrow[] =>
    labelled.filter(({ from, to }) => from === a.id && to === b.id);
  return drawing.states.flatMap((first) =>
    drawing.states.flatMap((second) =>
      (['columns', 'rows'] as const).flatMap((along) => {
        const arrows = [...between(first, second), ...between(second, first)];
        const lanes = arrows.length === 0 ? null : freeLanes(drawing, { along, first, second });
        return lanes === null ? [] : [{ along, first, second, lanes, arrows }];
      }),
    ),
  );
}

/** The first run of lanes that both states share, and in which no other state stands between them. */
function freeLanes(
  { states }: Drawing,
  { along, first, second }: Pick<Corridor, 'along' | 'first' | 'second'>,
): Span | null {
  const across = along === 'columns' ? 'rows' : 'columns';
  const [start, end] = [first[along][1], second[along][0]];
  if (start >= end) return null;
  const obstacles = states.filter((state) => state[along][0] > start && state[along][1] < end);
  let lanes: Span | null = null;
  for (let lane = first[across][0]; lane <= first[across][1]; lane++) {
    const isIn = (state: DrawnState): boolean => state[across][0] <= lane && lane <= state[across][1];
    if (isIn(second) && !obstacles.some(isIn)) lanes = [lanes === null ? lane : lanes[0], lane];
    else if (lanes !== null) break;
  }
  return lanes;
}

/** The label of a single arrow in a group stands above the states, in the line of the group's name. */
export const isLabelledAbove = ({ along, first, arrows }: Corridor): boolean =>
  along === 'columns' && first.group !== null && arrows.length === 1;

/** A labelled loop stands outside of the grid. Null for other arrows, and for states in the middle. */
export function sideOfLoop(drawing: Drawing, { from, to, label }: Arrow): 'top' | 'left' | null {
  if (from !== to || label === null) return null;
  const { rows, columns } = stateIn(drawing, from);
  if (rows[0] === 0) return 'top';
  return columns[0] === 0 ? 'left' : null;
}
