import { type JSX, useMemo } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { currentTrace, worldAtPlayhead, worldOf } from '../../engine/runs/selectors';
import { ringsIn } from '../../engine/story/rings';
import { usePlayer } from '../../state/player/use-player';
import { useToldRun } from '../use-story';
import { usePresentChapter } from './chapters';

/** Explains the rings on the cards, in the first chapter that shows their kind. */
export function RingNote(): JSX.Element | null {
  const t = useWords();
  const story = usePlayer(({ entry }) => entry.story);
  const trace = usePlayer(currentTrace);
  const world = usePlayer(worldAtPlayhead);
  const { chapters, opening } = useToldRun();
  const present = usePresentChapter();
  const rings = ringsIn(world, story);
  // A timer that runs on another process, such as that of a session, is the hardest to guess.
  const remote = rings.find((ring, i) => ring !== null && ring.owner !== world.processes[i]?.id);
  const id = (remote ?? rings.find((ring) => ring !== null))?.meaning.id;
  const isNew = useMemo(() => {
    // Nobody has seen what comes before the opening.
    const seen = chapters
      .slice(0, present)
      .flatMap(({ scenes }) => scenes.filter(({ at }) => at >= (opening?.at ?? 0)));
    return (
      id !== undefined &&
      !seen.some(({ step }) => ringsIn(worldOf(trace, step), story).some((ring) => ring?.meaning.id === id))
    );
  }, [chapters, present, opening, trace, story, id]);
  return id !== undefined && isNew ? <span data-testid="ring-note">{t(id)}</span> : null;
}
