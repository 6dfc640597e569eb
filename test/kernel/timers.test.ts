import { describe, expect, it } from 'vitest';
import { entries } from '../../src/engine/kernel/agenda';
import { duration } from '../../src/engine/kernel/ids';
import { extend, replay } from '../../src/engine/kernel/run';
import {
  act,
  actAfter,
  bootedToys,
  heard,
  ms,
  order,
  orderAfter,
  p1,
  p2,
  refusalOf,
  runFor,
  running,
  stepsOf,
  type ToyAct,
  type ToyTrace,
} from './toy';

const start = (trace: ToyTrace, span: number, timer: 'bell' | 'clock' = 'bell'): ToyTrace =>
  order(trace, p1, { type: 'start', timer, span: ms(span) });
const startAfter = (trace: ToyTrace, wait: number, span: number): ToyTrace =>
  orderAfter(trace, ms(wait), p1, { type: 'start', timer: 'bell', span: ms(span) });
const stop = (trace: ToyTrace): ToyTrace => order(trace, p1, { type: 'stop', timer: 'bell' });
const waiting = (trace: ToyTrace): number =>
  entries(trace.head.world.agenda).filter(({ type }) => type === 'timer').length;

describe('a timer', () => {
  it('fires once, after its duration', () => {
    const trace = start(bootedToys(), 100);
    expect(heard(runFor(trace, ms(99)), p1)).toEqual([]);
    expect(heard(runFor(trace, ms(500)), p1)).toEqual(['bell']);
    expect(running(runFor(trace, ms(500)), p1).timers).toEqual({});
  });

  it('does not fire after it was stopped, and can start again', () => {
    expect(heard(runFor(stop(start(bootedToys(), 100)), ms(500)), p1)).toEqual([]);
    const again = start(stop(start(bootedToys(), 100)), 300);
    expect(heard(runFor(again, ms(290)), p1)).toEqual([]);
    expect(heard(runFor(again, ms(310)), p1)).toEqual(['bell']);
  });

  it('has only one agenda entry, even if it restarts many times', () => {
    let trace = start(bootedToys(), 100);
    for (let i = 0; i < 40; i++) trace = startAfter(trace, 30, 100);
    expect(heard(trace, p1)).toEqual([]);
    expect(waiting(trace)).toBe(1);
    expect(heard(runFor(trace, ms(99)), p1)).toEqual([]);
    expect(heard(runFor(trace, ms(101)), p1)).toEqual(['bell']);
  });

  it('does not fill the agenda if it is stopped and started often', () => {
    let trace = start(bootedToys(), 100);
    const again = [
      { type: 'stop', timer: 'bell' },
      { type: 'start', timer: 'bell', span: ms(100) },
    ] as const;
    for (let i = 0; i < 40; i++) trace = orderAfter(trace, ms(30), p1, ...again);
    expect(heard(trace, p1)).toEqual([]);
    // The entry of a stopped timer disappears when it is due.
    expect(waiting(trace)).toBeLessThanOrEqual(5);
    expect(heard(runFor(trace, ms(500)), p1)).toEqual(['bell']);
  });

  it('fires at the earlier time if it is moved forward', () => {
    const trace = start(start(bootedToys(), 500), 100);
    expect(heard(runFor(trace, ms(101)), p1)).toEqual(['bell']);
    expect(heard(runFor(trace, ms(2000)), p1)).toEqual(['bell']);
  });

  it('does not disturb another timer', () => {
    const trace = stop(start(start(bootedToys(), 100), 200, 'clock'));
    expect(heard(runFor(trace, ms(1000)), p1)).toEqual(['clock']);
  });

  it('survives an act between two events at the same instant', () => {
    // At 100 ms three things are due: the bell of process 2, the stale entry of a bell that was restarted, and a clock.
    const bell = { type: 'start', timer: 'bell', span: ms(100) } as const;
    const early = duration(99_999);
    let trace = order(
      order(bootedToys(), p2, bell),
      p1,
      { ...bell, span: early },
      { ...bell, timer: 'clock', span: early },
    );
    trace = startAfter(trace, 50, 100);
    trace = extend(trace) ?? trace;
    expect(heard(trace, p2)).toEqual(['bell']);
    trace = act(trace, { type: 'slowDisk', process: p1, factor: 2 });
    expect(heard(trace, p1)).toEqual([]);
    expect(heard(runFor(trace, ms(1)), p1)).toEqual(['clock']);
    expect(heard(runFor(trace, ms(60)), p1)).toEqual(['clock', 'bell']);
  });

  it('stops with its process', () => {
    const crashed = act(start(bootedToys(), 100), { type: 'crash', process: p1 });
    const again = act(crashed, { type: 'start', process: p1 });
    expect(heard(runFor(start(again, 300), ms(200)), p1)).toEqual([]);
    expect(heard(runFor(start(again, 300), ms(400)), p1)).toEqual(['bell']);
  });

  it('names the step that started it as the cause', () => {
    const trace = runFor(start(bootedToys(), 100), ms(200));
    const [asked, rang] = stepsOf(trace).slice(-2);
    expect(rang?.cause).toBe(asked?.index);
  });
});

const move = (after: number, timer: 'bell' | 'clock' = 'bell'): ToyAct => ({
  ...{ type: 'timer', process: p1, timer, after: ms(after) },
});

describe('a timer that the user moves', () => {
  it('can fire at once', () => {
    const trace = act(start(bootedToys(), 100), move(0));
    expect(heard(runFor(trace, duration(1)), p1)).toEqual(['bell']);
    expect(heard(runFor(trace, ms(500)), p1)).toEqual(['bell']);
  });

  it('fires at the new time only', () => {
    const started = start(bootedToys(), 100);
    const [earlier, later] = [actAfter(started, ms(10), move(20)), actAfter(started, ms(10), move(300))];
    expect(heard(runFor(earlier, ms(19)), p1)).toEqual([]);
    expect(heard(runFor(earlier, ms(20)), p1)).toEqual(['bell']);
    expect(heard(runFor(later, ms(299)), p1)).toEqual([]);
    expect(heard(runFor(later, ms(300)), p1)).toEqual(['bell']);
    for (const trace of [earlier, later]) expect(heard(runFor(trace, ms(900)), p1)).toEqual(['bell']);
  });

  it('can be moved, restarted and stopped again', () => {
    const moved = actAfter(act(start(bootedToys(), 100), move(500)), ms(10), move(40));
    expect(heard(runFor(moved, ms(40)), p1)).toEqual(['bell']);
    expect(heard(runFor(stop(moved), ms(900)), p1)).toEqual([]);
    const putOff = start(moved, 200);
    expect(heard(runFor(putOff, ms(199)), p1)).toEqual([]);
    expect(heard(runFor(putOff, ms(900)), p1)).toEqual(['bell']);
  });

  it('waits while its process is paused', () => {
    const paused = act(act(start(bootedToys(), 100), { type: 'pause', process: p1 }), move(10));
    const resumed = actAfter(paused, ms(50), { type: 'resume', process: p1 });
    expect(heard(runFor(resumed, ms(1)), p1)).toEqual(['bell']);
    expect(heard(runFor(resumed, ms(500)), p1)).toEqual(['bell']);
  });

  it('keeps its start time, and names the act as the cause', () => {
    const moved = actAfter(start(bootedToys(), 100), ms(10), move(20));
    const { startedAt, due } = running(moved, p1).timers.bell ?? { startedAt: 0, due: 0 };
    expect(due - startedAt).toBe(30_000);
    const [deed, rang] = stepsOf(runFor(moved, ms(50))).slice(-2);
    expect(deed?.occurrence.type).toBe('act');
    expect(rang?.cause).toBe(deed?.index);
  });

  it('must be running, and cannot fire in the past', () => {
    const started = start(bootedToys(), 100);
    expect(refusalOf(started, move(1, 'clock'))).toBe('noSuchTimer');
    expect(refusalOf(runFor(started, ms(200)), move(1))).toBe('noSuchTimer');
    expect(refusalOf(act(started, { type: 'crash', process: p1 }), move(1))).toBe('noSuchTimer');
    expect(refusalOf(started, { ...move(1), timer: 'constructor' } as unknown as ToyAct)).toBe('noSuchTimer');
    expect(refusalOf(started, move(-1))).toBe('outOfRange');
    expect(refusalOf(started, move(Number.NaN))).toBe('outOfRange');
    expect(refusalOf(started, move(0.0005))).toBe('outOfRange');
  });

  it('fires at the same time in a replay', () => {
    let trace = start(start(bootedToys(), 100), 80, 'clock');
    for (const after of [0, 30, 500]) trace = start(actAfter(trace, ms(7), move(after)), 60);
    const whole = runFor(trace, ms(900));
    expect(stepsOf(replay(whole))).toEqual(stepsOf(whole));
  });
});
