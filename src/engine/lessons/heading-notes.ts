import type { RootContent } from 'mdast';
import { isTypo } from '../text/is-typo';
import { stopKinds } from './lesson';
import type { Reading } from './reading';
import { isHeading, isStage, kindOf, sectionsOf, wordOf } from './sections';

/**
 * Notes each heading that seems meant to begin a stop, and does not. Its text is shown at once, which can give an answer away.
 * A deck without any stop gets no note.
 */
export function noteMistypedKinds(reading: Reading, namesVersion: boolean): void {
  const stops = new Set(
    sectionsOf(reading).flatMap(({ nodes }) => (kindOf(nodes[0], reading, nodes.some(isStage)) ? [nodes[0]] : [])),
  );
  if (stops.size === 0) return;
  for (const node of reading.nodes) {
    if (node.type !== 'heading' || stops.has(node)) continue;
    const word = wordOf(node, reading);
    const isLabel = /^\S+$/.test(word) && /[:：]/.test(reading.sourceOf(node));
    // Without a version, one unknown word turns the whole lesson into a deck.
    const isUnknown = isLabel && !namesVersion && isHeading(node, 2);
    if (isUnknown || resemblesKind(node, isLabel ? word.toLowerCase() : word)) reading.note('kind', node, word);
  }
}

/** A kind with a typo, without its colon, or at the wrong level. */
function resemblesKind(node: RootContent, words: string): boolean {
  const [first = ''] = words.split(' ');
  return stopKinds.some((kind) => kind === first || (isHeading(node, 2) && isTypo(kind, first)));
}
