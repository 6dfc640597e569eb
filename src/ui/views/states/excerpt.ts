import type { Arrow, Drawing, DrawnState, Span } from '../../../engine/contract/diagram';
import { corridorsOf, sideOfLoop } from './corridors';

/**
 * A drawing with only the `kept` states, which must include their groups. A group with none of its states becomes a plain state.
 * A process in a state that is left out stands on its group, if that is there.
 */
export function excerptOf(drawing: Drawing, kept: ReadonlySet<string>): Drawing {
  const own = drawing.states.filter(({ id }) => kept.has(id));
  const open = new Set(own.map(({ group }) => group));
  const [columnsOf, rowsOf] = [closingUp(own, 'columns'), closingUp(own, 'rows')];
  const states = own.map((state) => ({
    ...state,
    isGroup: open.has(state.id),
    columns: columnsOf(state.columns),
    rows: rowsOf(state.rows),
  }));
  const standIn = (id: string): string =>
    kept.has(id) ? id : (drawing.states.find((state) => state.id === id)?.group ?? id);
  const isDrawn = (id: string): boolean => kept.has(id) || (kept.has(standIn(id)) && !open.has(standIn(id)));
  const arrows = new Map<string, Arrow>();
  for (const arrow of drawing.arrows) {
    const [from, to] = [standIn(arrow.from), standIn(arrow.to)];
    const isInside = from === to && (from !== arrow.from || to !== arrow.to);
    if (isInside || !isDrawn(arrow.from) || !isDrawn(arrow.to)) continue;
    const id = `${from} > ${to}`;
    const twin = arrows.get(id);
    arrows.set(id, {
      id,
      from,
      to,
      label: twin?.label ?? arrow.label,
      causes: twin ? new Map([...twin.causes, ...arrow.causes]) : arrow.causes,
    });
  }
  const shownAs = new Map(Array.from(drawing.shownAs, ([state, id]) => [state, standIn(id)]));
  return withoutDetours({ ...drawing, states, arrows: [...arrows.values()], shownAs });
}

/** Maps a span to a grid without the tracks that no state needs any more. */
function closingUp(states: readonly DrawnState[], axis: 'columns' | 'rows'): (span: Span) => Span {
  const tracks = [...new Set(states.flatMap((state) => (state.isGroup ? [] : state[axis])))];
  for (const [first, last] of states.map((state) => state[axis]))
    if (!tracks.some((track) => track >= first && track <= last)) tracks.push(first);
  return ([first, last]) => [
    tracks.filter((track) => track < first).length,
    tracks.filter((track) => track <= last).length - 1,
  ];
}

/** An excerpt has no free room for a way around its states. Such an arrow shows only while a process takes it. */
function withoutDetours(drawing: Drawing): Drawing {
  const straight = corridorsOf(drawing).flatMap(({ arrows }) => arrows);
  const hasPlace = (arrow: Arrow): boolean => straight.includes(arrow) || sideOfLoop(drawing, arrow) !== null;
  return { ...drawing, arrows: drawing.arrows.map((arrow) => (hasPlace(arrow) ? arrow : { ...arrow, label: null })) };
}
