import type { Subject } from '../contract/describe';
import type { ProtocolEntry } from '../contract/entry';
import type { Instant, StepIndex } from '../kernel/ids';
import type { Texts } from '../scenario/command';
import type { AnyTrace } from './any-trace';
import { asRead } from './front-matter-text';
import type { ScenarioSource } from './registry';
import { beforeFirst, instantOf } from './timeline';

/** A run from a file, a link or an earlier visit. */
export interface MadeRun {
  readonly entry: ProtocolEntry;
  readonly scenario: ScenarioSource;
  /** The notes of the scenario, ordered by time. */
  readonly notes: readonly Note[];
  /** The last step of the scenario. Later steps come from the user. */
  readonly scriptEnd: StepIndex;
  readonly branches: readonly Branch[];
  readonly branch: number;
  /** The position in virtual time. It can be between two steps, while messages move. */
  readonly playhead: Instant;
  /** The last step at or before the playhead. */
  readonly step: StepIndex;
}

/** A branch of the run. An act in the past starts a new branch and keeps the old one. */
export interface Branch {
  readonly id: number;
  readonly name: string;
  readonly trace: AnyTrace;
  readonly parent: { readonly branch: number; readonly step: StepIndex } | null;
}

/** A note of the scenario. The page shows it from this step on. Before the first step, that is -1. */
export interface Note {
  readonly at: Instant;
  readonly step: StepIndex;
  readonly text: Texts;
  /** What it points at. By default, the same as the claim that it replaces. */
  readonly about?: readonly Subject[];
}

/** Turns the run of a file into a run for the player. Its scenario has a setup and no commands. */
export function madeRunOf(trace: AnyTrace, entry: ProtocolEntry, name: string): MadeRun {
  const fields = asRead({ title: name, protocol: entry.protocol.id, ...entry.dialect.writeSetup(trace.setup) });
  return {
    entry,
    scenario: { id: name, parts: { fields, firstLine: 1, lines: [] } },
    notes: [],
    scriptEnd: beforeFirst,
    branches: [{ id: 0, name: '', trace, parent: null }],
    branch: 0,
    playhead: instantOf(trace, beforeFirst),
    step: beforeFirst,
  };
}
