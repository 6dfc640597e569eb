import { describe, expect, it } from 'vitest';
import { createMachine } from 'xstate';
import { deathIn } from '../../../engine/contract/diagram';
import { diagramOf } from '../../../protocols/shared/diagram';
import { figureNow } from './figure-now';
import { around, overlap, stripsOf } from './geometry';
import { advanced, hasArrived, journeysTo, offsetOf } from './journeys';
import { sheetsOf } from './sheets';

const definition = {
  id: 'lamp',
  initial: 'off',
  states: {
    off: { on: { press: { target: 'on' } } },
    on: {
      initial: 'dim',
      on: { press: { target: 'off' }, timer: { target: '#lamp.off' } },
      states: { dim: { always: { guard: 'isWarm', target: 'bright' } }, bright: {} },
    },
  },
};
const wording = { name: (id) => id, cause: (cause) => cause };
const diagram = diagramOf('lamp', createMachine(definition), [{ id: 1 }]);
const [figure] = sheetsOf([diagram], { width: 900, height: 240 }, wording)[0].figures;
const { arrows, states } = figure.drawing;

const token = (process, state) => ({ process, state, diagram: 'lamp', name: `L${process}`, era: 'none', leads: false });
const move = (process, step, change) => ({ process, step, diagram: 'lamp', guard: null, ...change });
const switchedOn = { from: 'off', to: 'on.dim', event: 'press' };
const shown = (tokens, moves = [], selected = null) => figureNow(figure, { tokens, moves }, wording, selected);

describe('a chart without a plan', () => {
  it('has an arrow for each transition, which names its event or its guard', () => {
    expect(arrows.flatMap(({ id, label }) => (label === null ? [] : `${id}: ${label}`))).toEqual([
      'down > off: starts',
      'off > on.dim: press',
      'on.dim > off: press',
      'on.bright > off: press',
      'on.dim > on.bright: isWarm',
    ]);
  });

  it('leads each arrow around the states', () => {
    const coversState = (arrow) => {
      const { points, label } = figure.routeOf(arrow);
      return [label, ...stripsOf(points)].some((part) =>
        states.some((state) => overlap(part, figure.rectOf(state)) > 1),
      );
    };
    expect(arrows.filter(coversState).map(({ id }) => id)).toEqual([]);
  });
});

it('lights the last step of each process, with its real cause', () => {
  const moves = [
    move(1, 1, switchedOn),
    move(2, 2, deathIn('off')),
    move(1, 3, { from: 'on.dim', to: 'off', event: 'timer' }),
  ];
  const { lit } = shown([token(1, 'off'), token(2, 'down')], moves);
  expect(lit.map(({ arrow, cause }) => `${arrow.id}: ${cause}`)).toEqual(['off > down: dies', 'on.dim > off: timer']);
});

it('counts the tokens that a state has no room for, but shows the selected one', () => {
  const crowd = shown(
    Array.from({ length: 100 }, (_, i) => token(i, 'off')),
    [],
    77,
  );
  const { state, others } = crowd.states.find((each) => each.state.id === 'off');
  expect(crowd.tokens.length + others.count).toBe(100);
  expect(crowd.tokens.map(({ name }) => name)).toContain('L77');
  const discs = crowd.tokens.map(({ at, size }) => around(at, size));
  for (const disc of discs) {
    expect(overlap(disc, figure.rectOf(state))).toBeCloseTo(disc.width * disc.height);
    expect(discs.filter((other) => overlap(disc, other) > 0)).toEqual([disc]);
  }
});

describe('a token', () => {
  const [before, after] = [shown([token(1, 'off')]), shown([token(1, 'on.dim')], [move(1, 1, switchedOn)])];
  const [from, to] = [before.tokens[0].at, after.tokens[0].at];
  const [journey] = journeysTo([after], journeysTo([before], []));

  it('travels along its arrow, within a second', () => {
    expect(journey.points).toEqual([from, ...figure.routeOf(after.lit[0].arrow).points, to]);
    expect(offsetOf(journey)).toEqual([from[0] - to[0], from[1] - to[1]]);
    expect([100, 1000].map((ms) => hasArrived(advanced(journey, ms)))).toEqual([false, true]);
  });

  it('begins at the arrow if that leaves its whole group', () => {
    const [hop] = after.tokens[0].hops;
    const inGroup = { ...before.tokens[0], shownIn: { id: 'off.cold', group: hop.arrow.from } };
    const [leaving] = journeysTo([after], journeysTo([{ ...before, tokens: [inGroup] }], []));
    expect(leaving.points).toEqual([...figure.routeOf(hop.arrow).points, to]);
  });

  it('goes on when the picture is drawn again', () => {
    const halfway = advanced(journey, 300);
    expect(journeysTo([after], [halfway])).toEqual([halfway]);
  });

  it('takes no arrow after a step back', () => {
    expect(journeysTo([before], [advanced(journey, 1000)])[0].points).toEqual([to, from]);
  });
});
