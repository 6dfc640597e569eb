import type { ProtocolEntry } from '../contract/entry';
import { cachingWorlds } from '../kernel/world-cache';
import type { AnyTrace } from './any-trace';
import { runToRest, scenarioRules } from './run-to-rest';
import { finish } from './work';

/** Runs at once until nothing happens but heartbeats, so that the time line knows how long the story is. */
export const foresee = (trace: AnyTrace, entry: ProtocolEntry, rulesFor = scenarioRules): AnyTrace =>
  cachingWorlds(trace, () => finish(runToRest(trace, entry, rulesFor(trace))).trace);
