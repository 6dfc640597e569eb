import type { ScenarioSource } from '../../engine/runs/registry';
import { cutScenario } from '../../engine/scenario/front-matter';

/** Turns a text into a scenario. The page gets its scenarios already split. */
export function sourceOf(id: string, text: string): ScenarioSource {
  const cut = cutScenario({ file: id, text });
  if (!cut.ok) throw new Error(JSON.stringify(cut.problems));
  return { id, parts: cut.parts };
}
