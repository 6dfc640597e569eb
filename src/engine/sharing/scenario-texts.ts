import type { ScenarioSource } from '../runs/registry';
import type { Known } from './archive';
import { scenarioChecksum } from './scenario-checksum';

/** A text of a shipped scenario, and the checksum by which links name it. */
export interface ScenarioText {
  readonly source: ScenarioSource;
  readonly checksum: string;
  /** The revision of the release that had it. Null for today's text. */
  readonly revision: number | null;
}

/** Today's text of a scenario, then the earlier ones, newest first. Empty if there is no such scenario. */
export function textsOfScenario(id: string, { scenarios, archive }: Known): readonly ScenarioText[] {
  const today = scenarios.find((candidate) => candidate.id === id);
  if (today === undefined) return [];
  const earlier = (archive?.editions ?? [])
    .filter((edition) => edition.id === id)
    .map(({ checksum, revision, text }) => {
      const parts = text === undefined ? undefined : archive?.texts[text];
      return { source: parts === undefined ? today : { id, parts }, checksum, revision };
    });
  return [{ source: today, checksum: scenarioChecksum(today.parts), revision: null }, ...earlier.toReversed()];
}
