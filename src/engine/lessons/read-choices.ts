import type { List, RootContent } from 'mdast';
import type { Block, Direction } from './lesson';
import { readBlocks } from './read-blocks';
import type { Reading } from './reading';

const tick = /^\[[ xX]\]\s+/;

/** Reads the text of a `predict` or a `break`, and marks the list with its choices. */
export function readWithChoices(
  nodes: readonly RootContent[],
  stage: readonly Direction[],
  reading: Reading,
): readonly Block[] {
  const list = choicesAmong(nodes, stage, reading);
  return nodes.flatMap((node) =>
    readBlocks([node], reading).map((block) => {
      if (node !== list || block.type !== 'list') return block;
      if (!hasTicks(list, reading)) return { ...block, isChoices: true };
      reading.note('tick', list, '[x]');
      const items = block.items.map((item) =>
        item.map((each, i) => (i === 0 ? { ...each, text: each.text.replace(tick, '') } : each)),
      );
      return { ...block, items, isChoices: true };
    }),
  );
}

const hasTicks = (list: List, { sourceOf }: Reading): boolean =>
  list.children.some(({ children: [first] }) => first !== undefined && tick.test(sourceOf(first)));

function choicesAmong(nodes: readonly RootContent[], stage: readonly Direction[], reading: Reading): List | undefined {
  const lists = nodes.filter((node) => node.type === 'list');
  const [first, second] = lists;
  if (first === undefined || second === undefined) return first;
  // The editor writes only the choices with asterisks.
  const [starred, other] = lists.filter((list) => reading.sourceOf(list).startsWith('*'));
  if (starred !== undefined && other === undefined && (starred === first || reading.version > 1)) return starred;
  const follows = (list: List, end: RegExp): boolean => {
    const before = nodes[nodes.indexOf(list) - 1];
    return before !== undefined && end.test(reading.sourceOf(before));
  };
  const asked = follows(first, /[:：]\W{0,3}$/) ? lists.find((list) => follows(list, /[?？]\W{0,3}$/)) : undefined;
  const chosen = reading.version === 1 && fitsRun(first, stage) ? first : (asked ?? first);
  reading.note('lists', chosen, '');
  return chosen;
}

/**
 * Whether the stop has a run, and the list has the right length for its choices. The first release of version 1 took the first list,
 * and refused the stop unless that fitted. A later one opened the other stops too, with the list after the question. Both keep their meaning.
 */
function fitsRun({ children: { length } }: List, stage: readonly Direction[]): boolean {
  const linesOf = (word: string): readonly string[][] =>
    stage.map(({ text }) => text.split(/\s+/)).filter(([first]) => first === word);
  if (linesOf('beside').length > 0) return length === 2;
  if (linesOf('ask').length === 0 || linesOf('history').length > 0) return false;
  const options = linesOf('option').length;
  return options > 0 ? length === options : length >= Math.max(2, Number(linesOf('answer').at(-1)?.[1] ?? 0));
}
