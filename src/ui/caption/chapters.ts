import type { Chapter } from '../../engine/story/chapters';
import { sceneAt } from '../../state/player/story/told-run';
import { usePlayer } from '../../state/player/use-player';
import { useToldRun } from '../layout/use-story';

/** The position of the chapter at the playhead. */
export function usePresentChapter(): number {
  const run = useToldRun();
  return usePlayer((state) => chapterAt(run.chapters, sceneAt(run, state.step)));
}

/** The position of the chapter that contains a scene. */
export function chapterAt(chapters: readonly Chapter[], scene: number): number {
  let before = 0;
  return chapters.findIndex(({ scenes }) => {
    before += scenes.length;
    return scene < before;
  });
}
