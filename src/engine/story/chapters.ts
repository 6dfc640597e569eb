import type { Sentence } from '../kernel/sentence';
import { slice, type Vector } from '../kernel/vector';
import type { Scene } from './telling';

/** Consecutive scenes under one title. */
export interface Chapter {
  readonly title: Sentence | null;
  readonly scenes: readonly Scene[];
}

export function chaptersOf(scenes: Vector<Scene>): readonly Chapter[] {
  const chapters: { title: Sentence | null; scenes: Scene[] }[] = [];
  for (const scene of slice(scenes)) {
    const { chapter: title } = scene.claim;
    const present = chapters.at(-1);
    const isSame = present !== undefined && (title === null || JSON.stringify(title) === JSON.stringify(present.title));
    if (isSame) present.scenes.push(scene);
    else chapters.push({ title, scenes: [scene] });
  }
  return chapters;
}
