import type { Cluster } from './account';
import { distinct } from './log';

/** The place of a number among others, from 1. Zero stays zero. Real logs are too long for a scenario, and only the order matters. */
export const rankAmong = (numbers: readonly number[], number: number): number =>
  distinct(numbers).filter((each) => each > 0 && each <= number).length;

/** A scenario that starts the servers of an election. `names` are those of the simulator, in the order of the cluster. */
export function scenarioOf(cluster: Cluster, names: readonly string[], setup: readonly string[]): string {
  const renamed = cluster.flatMap(({ name }, i) => (name === names[i] ? [] : `${names[i]} = ${name}`)).join(', ');
  const key = renamed === '' ? '' : ` ${renamed}.`;
  const english = `Epochs and entries have new numbers, in the same order. A disk that no log shows is empty.${key}`;
  const chinese = `epoch 和日志重新编了号，先后顺序没变。真实日志里看不出的磁盘是空的。${key}`;
  const running = names.filter((_, i) => cluster[i]?.isUp);
  return [
    '---',
    'title: {en: "An election from real logs", zh-CN: "真实日志里的一次选举"}',
    `summary: {en: "${english}", zh-CN: "${chinese}"}`,
    ...setup,
    'start: none',
    '---',
    `note "${english}" zh-CN "${chinese}"`,
    `start ${running.length === 0 ? 'all' : running.join(' ')}`,
    '',
  ].join('\n');
}
