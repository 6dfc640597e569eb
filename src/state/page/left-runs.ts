import type { ScenarioSource } from '../../engine/runs/registry';
import { isSameRun } from '../../engine/runs/same-run';
import type { PlayerState } from '../player/contract';
import type { Whereabouts } from './contract';

/** A run as it was when another one took its place. */
export interface LeftRun {
  readonly where: Whereabouts;
  readonly first: PlayerState;
  /** The run beside it. */
  readonly second: PlayerState | null;
}

/** The runs of this visit that the tabs, Back and Forward return to. */
export interface LeftRuns {
  add(first: PlayerState, where: Whereabouts): void;
  of(scenario: ScenarioSource): LeftRun | null;
  /** The run of any of these protocols that the user has left last. */
  lastOf(protocols: readonly string[]): LeftRun | null;
}

/** A browser keeps at most this many entries in its history. */
const mostRuns = 100;

const protocolOf = ({ first }: LeftRun): string => first.entry.protocol.id;

export function createLeftRuns(): LeftRuns {
  let newestFirst: readonly LeftRun[] = [];
  const lastOf: LeftRuns['lastOf'] = (protocols) =>
    newestFirst.find((run) => protocols.includes(protocolOf(run)) && wasShown(run.first)) ?? null;
  return {
    add: (first, where) => {
      const others = newestFirst.filter((run) => !isSameRun(run.first.scenario, first.scenario));
      const kept = others.filter((run, age) => age < mostRuns || run === lastOf([protocolOf(run)]));
      newestFirst = [{ where, first, second: where.pair?.runs[1].getState() ?? null }, ...kept];
    },
    of: (scenario) => newestFirst.find(({ first }) => isSameRun(first.scenario, scenario)) ?? null,
    lastOf,
  };
}

/** A link or a saved run replaces the first run of the page before that has begun. */
const wasShown = ({ step, undoable }: PlayerState): boolean => step >= 0 || undoable.length > 0;
