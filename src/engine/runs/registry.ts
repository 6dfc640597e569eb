import type { ProtocolEntry } from '../kernel/entry';
import type { Parts } from '../scenario/parts';

/** The protocols and scenarios that the page can open. */
export interface Registry {
  readonly entries: readonly ProtocolEntry[];
  readonly scenarios: readonly ScenarioSource[];
}

/** A scenario, split into front matter and commands. */
export interface ScenarioSource {
  readonly id: string;
  readonly parts: Parts;
}
