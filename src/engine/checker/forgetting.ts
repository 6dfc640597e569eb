import { type Bounds, type Forgetting, type Model, wholeDisk } from '../contract/model';
import { lossesOf } from '../kernel/losses';
import type { Cast } from './local';

/** For each process, what it can forget within these bounds, or null. */
export const forgetters = ({ model, setup }: Cast, { forgets }: Bounds): readonly (string | null)[] =>
  setup.processes.map(({ kind }) => {
    if (forgets === undefined || kind !== (forgets.kind ?? kind)) return null;
    const names = [wholeDisk, ...lossesOf(model.protocol, kind).map(([name]) => name)];
    return names.includes(forgets.what) ? forgets.what : null;
  });

/** A spent message can matter again to a process that has forgotten something. Without that message, a search would say “never”. */
export function modelWithin(model: Model, { forgets }: Bounds): Model {
  const { isSpent: _, ...keeping } = model;
  return forgets === undefined ? model : keeping;
}

/** The names of all that the searches of a model can lose. */
export const forgettable = ({ lossTrials = [] }: Model): readonly string[] => [
  ...new Set(lossTrials.flatMap(({ bounds }) => bounds?.forgets?.what ?? [])),
];

/** The position of the trial for this loss, at this kind of process if there is one. -1 if it has none. */
export function lossTrialFor({ lossTrials = [] }: Model, { what, kind }: Forgetting): number {
  const losses = lossTrials.map(({ bounds }) => bounds?.forgets);
  const exact = losses.findIndex((each) => each?.what === what && each.kind === kind);
  return exact === -1 ? losses.findIndex((each) => each?.what === what) : exact;
}
