import type { ProtocolEntry } from '../contract/entry';
import type { Parts } from '../scenario/parts';

/** The protocols and scenarios that the page can open. */
export interface Registry {
  readonly entries: readonly ProtocolEntry[];
  readonly scenarios: readonly ScenarioSource[];
  /** The ids of the scenarios that the tabs of Play open, with their variants. */
  readonly tabRuns?: readonly string[];
  /** Loads one more protocol with its texts, and returns the larger registry. Without this, no other protocol exists. */
  readonly load?: (protocol: string, language: 'en' | 'zh-CN') => Promise<Registry>;
}

/** A scenario, split into front matter and commands. */
export interface ScenarioSource {
  readonly id: string;
  readonly parts: Parts;
}
