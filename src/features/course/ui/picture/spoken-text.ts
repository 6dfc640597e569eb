import { type Block, plainText } from '../../../../engine/lessons/lesson';

/** The sentences of paragraphs and remarks, for a live region. */
export const spokenText = (blocks: readonly Block[]): string =>
  blocks.flatMap((block) => ('phrases' in block ? plainText(block.phrases) : [])).join(' ');
