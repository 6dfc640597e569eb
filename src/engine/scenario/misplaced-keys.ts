import { type Dialect, expectedSentence } from '../contract/dialect';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Problem } from '../kernel/read-result';

/** The maps of the front matter that hold settings. The empty text is its top level. */
const levels = ['', 'config', 'timing', 'rules'];

/** The same problems. But if an unknown key is a setting of another level, its problem names that level. */
export function withRightLevels<P extends ProtocolTypes>(
  dialect: Dialect<P>,
  problems: readonly Problem[],
): readonly Problem[] {
  if (!problems.some(isAboutKey)) return problems;
  const known = new Map(levels.map((level) => [level, keysOf(dialect, level)]));
  return problems.map((problem) => {
    const key = problem.found.toLowerCase();
    const homes = isAboutKey(problem) ? levels.filter((level) => known.get(level)?.includes(key)) : [];
    if (homes.length === 0 || homes.includes(levelOf(problem))) return problem;
    return { ...problem, expected: homes[0] === '' ? 'scenario.keyOnTop' : `scenario.keyUnder ${homes[0]}` };
  });
}

const levelOf = ({ path }: Problem): string => path.slice(0, -1).join('.');

const isAboutKey = (problem: Problem): boolean =>
  problem.path.at(-1) === problem.found && levels.includes(levelOf(problem));

/** The keys of a level, which the dialect lists when it refuses an unknown one. In lower case, as those of the top level are read. */
function keysOf<P extends ProtocolTypes>(dialect: Dialect<P>, level: string): readonly string[] {
  const unknown = { '?': '' };
  const read = dialect.readSetup(level === '' ? unknown : { [level]: unknown });
  const refusal = read.ok ? undefined : read.problems.find(({ found }) => found === '?');
  const { what = '' } = expectedSentence(refusal?.expected ?? '').values;
  return what === '' ? [] : String(what).toLowerCase().split(', ');
}
