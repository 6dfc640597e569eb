import { maxBreakpoints } from '../../../engine/runs/limits';
import { currentTrace } from '../../../engine/runs/selectors';
import type { Breakpoint } from '../../../engine/runs/view';
import type { PlayerActions, PlayerState } from '../contract';
import { hitBy, problemWith } from './breakpoints';
import { readableCondition } from './readable-condition';
import type { Store } from './transport';

export function createBreaking({ get, set }: Store) {
  const add = (text: string): boolean => {
    const { isAdded, changes } = added(get(), text.trim());
    set(changes);
    return isAdded;
  };
  const remove = (id: number): void => set({ breakpoints: get().breakpoints.filter((other) => other.id !== id) });
  return {
    breakpointAt: (trace, step) => {
      const hit = hitBy(trace, step, get().entry, get().breakpoints);
      return hit === null ? null : readableCondition(hit.text);
    },
    addBreakpoint: add,
    removeBreakpoint: remove,
    toggleBreakpoint: (id) =>
      set({ breakpoints: get().breakpoints.map((other) => (other.id === id ? toggled(other) : other)) }),
    toggleBreakpointHere: () => {
      // While a run plays, the playhead can be between two microseconds.
      const text = `time ${Math.floor(get().playhead)}us`;
      const here = get().breakpoints.find((other) => other.text === text);
      if (here === undefined) add(text);
      else remove(here.id);
    },
  } satisfies Partial<PlayerActions>;
}

const toggled = (breakpoint: Breakpoint): Breakpoint => ({ ...breakpoint, isOn: !breakpoint.isOn });

interface Added {
  readonly isAdded: boolean;
  readonly changes: Partial<PlayerState>;
}

function added(state: PlayerState, text: string): Added {
  const { breakpoints, entry } = state;
  const problem = problemWith(text, entry, currentTrace(state));
  if (problem !== null) return { isAdded: false, changes: { problem, notice: null } };
  if (breakpoints.some((other) => other.text === text)) return { isAdded: true, changes: {} };
  if (breakpoints.length >= maxBreakpoints) {
    const notice = { kind: 'error' as const, id: 'stops.tooMany', values: { most: maxBreakpoints } };
    return { isAdded: false, changes: { notice, problem: null } };
  }
  const id = Math.max(0, ...breakpoints.map((other) => other.id)) + 1;
  return { isAdded: true, changes: { breakpoints: [...breakpoints, { id, text, isOn: true }], problem: null } };
}
