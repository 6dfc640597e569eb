import type { ChapterTitle } from '../contract/story';
import { slice, type Vector } from '../kernel/vector';
import type { Scene } from './telling';

/** Consecutive scenes under one title. */
export interface Chapter {
  readonly title: ChapterTitle | null;
  readonly scenes: readonly Scene[];
}

/** A title for which `counts` is false begins no chapter. */
export function chaptersOf(
  scenes: Vector<Scene>,
  counts: (title: ChapterTitle) => boolean = () => true,
): readonly Chapter[] {
  const chapters: { title: ChapterTitle | null; scenes: Scene[] }[] = [];
  for (const scene of slice(scenes)) {
    const { chapter } = scene.claim;
    const title = chapter !== null && counts(chapter) ? chapter : null;
    const present = chapters.at(-1);
    const isSame = present !== undefined && (title === null || JSON.stringify(title) === JSON.stringify(present.title));
    if (isSame) present.scenes.push(scene);
    else chapters.push({ title, scenes: [scene] });
  }
  return chapters;
}
