import { type Diagram, type Drawing, type DrawnState, down } from '../../../engine/contract/diagram';
import { excerptOf } from './excerpt';
import { cheapest } from './geometry';
import { measureDrawing } from './measure-drawing';
import { seatWidth } from './seats';
import { bestOf, type Frame, type Option, optionsFor, scaleOf, turned } from './sheets';
import type { Wording } from './wording';

/** Every state of an excerpt is wide enough for this many tokens. */
const mostSeats = 4;
const labelLimits = [Number.POSITIVE_INFINITY, 55];

/**
 * The whole diagram, if it reaches the least scale of the frame. Otherwise a few excerpts that do, which together have each state and
 * both ends of each usual arrow.
 */
export function closeUpsOf(diagram: Diagram, frame: Frame, wording: Wording): readonly Option[] {
  const whole = bestOf([optionsFor(diagram, { ...frame, isUpright: true }, wording)], frame);
  const [plan] = diagram.drawings;
  if (plan === undefined || scaleOf(whole, frame) >= frame.leastScale) return whole;
  const subjects = [
    ...plan.arrows.flatMap(({ from, to, label }) => (label === null || from === down ? [] : [[to, from]])),
    ...plan.states.map(({ id }) => [id]),
  ];
  const closeUps: Option[] = [];
  for (const subject of subjects) {
    if (closeUps.some(({ drawing }) => hasAll(drawing, subject))) continue;
    const drawings = diagram.drawings.filter((drawing) => hasAll(drawing, subject));
    const options = [...drawings.slice(0, 2), turned(plan)].map((drawing) =>
      grownAround(subject, drawing, { diagram, frame, wording }),
    );
    const lackOf = (option: Option): number => Math.max(0, frame.leastScale - scaleOf([option], frame));
    const least = Math.min(...options.map(lackOf));
    closeUps.push(
      cheapest(
        options.filter((option) => lackOf(option) === least),
        ({ penalty }) => penalty,
      ),
    );
  }
  return closeUps;
}

export const hasAll = ({ states }: Drawing, ids: readonly string[]): boolean =>
  ids.every((id) => states.some((state) => state.id === id));

interface Setting {
  readonly diagram: Diagram;
  readonly frame: Frame;
  readonly wording: Wording;
}

/** Adds neighbours to some states for as long as they fit: first the rest of their own group, and last the state `down`. A faint state never takes their room. */
function grownAround(subject: readonly string[], drawing: Drawing, { diagram, frame, wording }: Setting): Option {
  const optionWith = (ids: ReadonlySet<string>, seats = Math.min(mostSeats, diagram.processes.length)): Option => {
    const excerpt = excerptOf(drawing, ids);
    const penalty = -excerpt.states.length - excerpt.arrows.filter(({ label }) => label !== null).length;
    const options = labelLimits.map((limit) => ({
      ...measureDrawing(excerpt, wording, limit, seats * seatWidth),
      diagram,
      penalty,
    }));
    return cheapest(options, (option) => -Math.min(frame.leastScale, scaleOf([option], frame)));
  };
  const topOf = (id: string): string => drawing.states.find((state) => state.id === id)?.group ?? id;
  const home = subject.map(topOf);
  let kept = new Set([...subject, ...home]);
  let best = optionWith(kept);
  if (scaleOf([best], frame) < frame.leastScale) return optionWith(kept, 0);
  const tryWith = (states: readonly DrawnState[]): void => {
    const more = new Set([...kept, ...states.map(({ id }) => id)]);
    const option = more.size > kept.size ? optionWith(more) : null;
    if (option && scaleOf([option], frame) >= frame.leastScale) [kept, best] = [more, option];
  };
  const inside = (id: string): readonly DrawnState[] => drawing.states.filter(({ group }) => group === id);
  const isNeighbour = ({ id }: DrawnState): boolean =>
    drawing.arrows.some(
      ({ from, to, label }) =>
        label !== null && ((topOf(from) === id && kept.has(to)) || (topOf(to) === id && kept.has(from))),
    );
  for (const id of home) tryWith(inside(id));
  const untried = new Set(
    drawing.states.filter(({ id, group, tone }) => group === null && id !== down && tone !== 'faint'),
  );
  for (let next = [...untried].find(isNeighbour); next; next = [...untried].find(isNeighbour)) {
    untried.delete(next);
    tryWith([next]);
  }
  for (const id of [...kept].filter((each) => !home.includes(each))) tryWith(inside(id));
  tryWith(drawing.states.filter(({ id }) => id === down));
  return best;
}
