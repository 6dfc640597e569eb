import type { Algorithm, Handler, Handling, Line, Outcome } from '../contract/algorithm';
import type { ProtocolTypes } from '../kernel/protocol';
import { eventName } from '../kernel/run';
import { toArray } from '../kernel/vector';
import type { Setup, World } from '../kernel/world';

/** A handler with the lines that one setup has. */
export interface Listing {
  readonly handler: Handler;
  readonly rows: readonly Row[];
}

export interface Row {
  readonly line: Line;
  readonly depth: number;
  readonly isStruck: boolean;
  /** Null if the line has not run. */
  readonly outcome: Outcome | null;
}

type AnySetup = Setup<ProtocolTypes>;

const partsIn = <T extends Handler | Line>(parts: readonly T[], setup: AnySetup): readonly T[] =>
  parts.filter((part) => part.isIn?.(setup) ?? true);

export const takesEffect = ({ outcome }: Pick<Row, 'outcome'>): boolean =>
  outcome !== null && outcome.holds !== false && !outcome.isIdle;

/** The whole algorithm of a run, without the parts that neither its setup nor its clients use. */
export function allListings({ handlers }: Algorithm, { setup, requests }: World<ProtocolTypes>): readonly Listing[] {
  const isUsed = ({ isFor }: Handler): boolean =>
    isFor === undefined || toArray(requests).some(({ request }) => isFor(request));
  return partsIn(handlers, setup)
    .map((handler) => listingOf(handler, setup, null))
    .filter(({ handler, rows }) => isUsed(handler) || rows.some(({ isStruck }) => isStruck));
}

/** The handlers that a step runs, with the outcome of each line. */
export function listingsOf({ handlers }: Pick<Algorithm, 'handlers'>, step: Handling): readonly Listing[] {
  const name = step.event === null ? 'start' : eventName(step.event);
  return partsIn(handlers, step.setup)
    .filter((handler) => (handler.on?.includes(name) ?? true) && (handler.when?.(step) ?? true))
    .map((handler) => listingOf(handler, step.setup, step))
    .filter(({ handler, rows }) => handler.on !== undefined || rows.some(takesEffect))
    .sort((a, b) => Number(a.handler.on === undefined) - Number(b.handler.on === undefined));
}

function listingOf(handler: Handler, setup: AnySetup, step: Handling | null): Listing {
  const rows: Row[] = [];
  let hasEnded = false;
  const add = (lines: readonly Line[], depth: number, isReached: boolean): void => {
    for (const line of partsIn(lines, setup)) {
      if (setup.code && line.partOf === setup.code.rule) continue;
      const isOff = line.isOff?.(setup) ?? false;
      const ran = step !== null && isReached && !isOff && !hasEnded && line.ran(step);
      const outcome = ran === true ? {} : ran || null;
      rows.push({ line, depth, outcome, isStruck: isOff || setup.rulesOff.some((rule) => line.rules?.includes(rule)) });
      add(line.body ?? [], depth + 1, takesEffect({ outcome }));
      if (line.ends && takesEffect({ outcome })) hasEnded = true;
    }
  };
  add(handler.lines, 0, true);
  return { handler, rows };
}

/** The line that is lit. */
export function decidingRow(listings: readonly Listing[]): Row | undefined {
  const ran = listings.flatMap(({ rows }) => rows).filter(({ outcome }) => outcome !== null);
  return (
    ran.findLast(({ outcome }) => outcome?.decides) ??
    ran.findLast(({ outcome }) => outcome?.holds) ??
    ran.findLast(takesEffect) ??
    ran.at(-1)
  );
}
