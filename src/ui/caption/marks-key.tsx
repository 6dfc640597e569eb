import type { JSX } from 'react';
import type { Tally, Term } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import { toArray } from '../../engine/kernel/vector';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import { ringsIn } from '../../engine/story/rings';
import { factsOfView, type ViewName } from '../../engine/story/view-facts';
import { usePlayer } from '../../state/player/use-player';
import { useToldRun } from '../layout/use-story';
import { paintOf } from '../stage/era-colour';
import { type KeyMark, keyMarks, keyName, markView, voteMarks, writeMark } from './key-marks';
import { majorityOf } from './quorum-note';
import './marks-key.css';

interface MarksKeyProps {
  readonly tally: Tally | null;
  readonly terms: readonly Term[];
  readonly view?: ViewName | undefined;
}

/** What the blocks, boxes and rings of the picture mean, and the terms that no word of a sentence is sure to lead to. */
export function MarksKey({ tally, terms, view }: MarksKeyProps): JSX.Element {
  const t = useWords();
  const { story } = usePlayer((state) => state.entry);
  const world = usePlayer(worldAtPlayhead);
  const cell = world.processes.flatMap((each) => story.place(each, world).cells).at(-1);
  const { telling } = useToldRun();
  const flights = toArray(telling.flights).filter(({ sentAt }) => sentAt <= world.now);
  const votes = (['vote', 'veto'] as const).filter((form) => flights.some(({ tokens }) => tokens[0]?.form === form));
  const marks = [
    ...voteMarks(votes),
    ...(cell ? keyMarks(paintOf(cell)) : []),
    ...(factsOfView(view).isTimeLine ? [{ ...writeMark, id: 'key.lane' }] : []),
  ];
  const hasEras = telling.lanes.some(({ spans }) => toArray(spans).some(({ place }) => typeof place.era === 'number'));
  const sentences = [
    factsOfView(view).isTimeLine && hasEras && 'story.key.outlines',
    'story.key.card',
    'story.key.dots',
    ...terms.filter((term) => term.isMomentary || term.wordsId === undefined),
    ...ringsIn(world, story).map((ring) => ring?.meaning),
    tally && 'story.dashed',
    majorityOf(tally),
  ];
  const lines = new Set(sentences.flatMap((sentence) => (sentence ? [t(sentence)] : [])));
  return (
    <>
      {marks.length > 0 && <KeyList marks={marks} />}
      {[...lines].map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  );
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
