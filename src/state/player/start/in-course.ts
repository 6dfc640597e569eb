import type { ScenarioSource } from '../../../engine/runs/registry';

/** Sorts by group. In each, the scenarios follow by id, with `fle-2` before `fle-10`. */
export const inCourse =
  (groups: readonly string[]) =>
  (a: ScenarioSource, b: ScenarioSource): number => {
    const groupOf = ({ parts }: ScenarioSource): number => groups.indexOf(String(parts.fields.group));
    return groupOf(a) - groupOf(b) || a.id.localeCompare(b.id, 'en', { numeric: true });
  };
