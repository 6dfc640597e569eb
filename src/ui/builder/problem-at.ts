import type { Problem } from '../../engine/kernel/read-result';

/** The problem for a field: at its path, or at a path inside it. */
export function problemAt(problems: readonly Problem[], path: readonly string[]): Problem | null {
  return problems.find((problem) => path.every((step, i) => problem.path[i] === step)) ?? null;
}
