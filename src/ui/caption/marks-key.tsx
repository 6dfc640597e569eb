import { type JSX, useMemo } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type Instant, instant } from '../../engine/kernel/ids';
import { lowerBound, toArray } from '../../engine/kernel/vector';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import type { Lane } from '../../engine/story/telling';
import { usePlayer } from '../../state/player/use-player';
import { useShownView } from '../band/shown-view';
import { useLayout } from '../layout/use-layout';
import { useStoryMeasures, useToldRun } from '../use-story';
import { writesOf } from '../views/time/writes';
import { chapterAt, usePresentChapter } from './chapters';
import { type KeyMark, keyMarks, keyName, markView, writeMark } from './key-marks';
import './marks-key.css';

/**
 * Explains white and filled blocks, in the chapter in which they first differ, and the dark lines in the chapter of the first disk
 * write, if the band shows them. Behind a tally, its own notes matter more than those lines.
 */
export function MarksKey({ hasTally = false }: { readonly hasTally?: boolean }): JSX.Element | null {
  const { kind, hidesDisks } = useStoryMeasures();
  const { view, controls } = useLayout().parts;
  const shownView = useShownView();
  // The Workbench has its band in another frame.
  const viewName = view?.name ?? (controls === undefined ? shownView : null);
  const { story } = usePlayer((state) => state.entry);
  const world = usePlayer(worldAtPlayhead);
  const cells = useMemo(() => world.processes.flatMap((each) => story.place(each, world).cells), [story, world]);
  const { lanes } = useToldRun().telling;
  const differ = useMemo(() => firstDifference(lanes), [lanes]);
  const write = useMemo(() => firstWrite(lanes), [lanes]);
  // An audience can have missed the first time.
  const isNew = useIsInChapterOf(differ) || kind === 'projector';
  const isWriteNew = useIsInChapterOf(write) && viewName === 'time';
  const open = cells.findLast(({ committed }) => !committed);
  const done = cells.findLast(({ committed }) => committed);
  const main = isNew && !hidesDisks && open && done ? keyMarks(open.era, done.era) : [];
  const writes =
    !hasTally && isWriteNew && write !== null && write <= world.now ? [{ ...writeMark, id: 'key.lane' }] : [];
  const shown = [...main, ...writes];
  return shown.length === 0 ? null : <KeyList marks={shown} />;
}

export function KeyList({ marks }: { readonly marks: readonly KeyMark[] }): JSX.Element {
  const t = useWords();
  const { portrait } = usePlayer((state) => state.entry);
  return (
    <ul className="story-key" data-testid="key">
      {marks.map(({ id, mark }) => (
        <li key={id}>
          <svg viewBox={markView} aria-hidden="true">
            {mark}
          </svg>
          {keyName(t, portrait, id)}
        </li>
      ))}
    </ul>
  );
}

/** When the first disk write begins. Null if there is none. */
function firstWrite(lanes: readonly Lane[]): Instant | null {
  const starts = lanes.flatMap((lane) => writesOf(lane).map(({ from }) => from));
  return starts.length === 0 ? null : instant(Math.min(...starts));
}

/** Whether the playhead is in the chapter of an instant. */
function useIsInChapterOf(when: Instant | null): boolean {
  const { telling, chapters } = useToldRun();
  const present = usePresentChapter();
  if (when === null) return false;
  return chapterAt(chapters, Math.max(0, lowerBound(telling.scenes, ({ at }) => at > when) - 1)) === present;
}

/** When the cards first show both committed entries and others. Null if that never happens. */
export function firstDifference(lanes: readonly Lane[]): Instant | null {
  const changes = lanes
    .flatMap(({ id, spans }) => toArray(spans).map(({ at, place: { cells } }) => ({ id, at, cells })))
    .sort((a, b) => a.at - b.at);
  const cellsOf = new Map<number, (typeof changes)[number]['cells']>();
  for (const [i, { id, at, cells }] of changes.entries()) {
    cellsOf.set(id, cells);
    // Several processes can change at the same instant.
    const isComplete = changes[i + 1]?.at !== at;
    if (isComplete && isMixed([...cellsOf.values()].flat())) return at;
  }
  return null;
}

const isMixed = (cells: readonly { readonly committed: boolean }[]): boolean =>
  cells.some(({ committed }) => committed) && cells.some(({ committed }) => !committed);
