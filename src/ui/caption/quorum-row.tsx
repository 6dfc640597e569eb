import type { JSX, ReactNode } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Tally } from '../../engine/kernel/story';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import { usePlayer } from '../../state/player/use-player';
import { useStoryMeasures } from '../use-story';
import { noTerm, type Term } from './first-uses';
import { QuorumMarks } from './quorum-marks';
import { notesBehind, useQuorumNote } from './quorum-note';
import './quorum-row.css';

interface QuorumRowProps {
  readonly tally: Tally | null;
  /** How many more writes wait. */
  readonly more?: number;
  /** Shown at the right end. */
  readonly next: ReactNode;
  /** Explains a new term. */
  readonly term?: Term;
  /** The key of the marks on the cards. */
  readonly marks?: ReactNode;
  /** Whether to say that the run ends here. */
  readonly isOver?: boolean;
  /** The reason of the claim. The row does not repeat it. */
  readonly reason: string;
  /** The rest of an answer. The row shows all of it. */
  readonly answer?: string;
}

/**
 * The line below the cards: who counts already, a note, and the way onward. The note has its texts in the order of their importance,
 * and shows those that have room.
 */
export function QuorumRow(props: QuorumRowProps): JSX.Element {
  const { tally, more = 0, next, term = noTerm, marks, isOver = false, reason, answer = '' } = props;
  const t = useWords();
  const world = usePlayer(worldAtPlayhead);
  const found = useQuorumNote(tally, world);
  // A full row can still be not enough, but it has no dashed or red box.
  const isOpen = tally?.quorums.some(({ have, need }) => have.filter(({ coming }) => !coming).length < need);
  const general = [
    found.isGeneral && found.note !== '' && found.note !== reason && <span key="note">{found.note}</span>,
    isOpen && !tally?.enough && (
      <span key="boxes" data-key>
        {t('story.dashed')}
      </span>
    ),
  ];
  // An audience cannot ask what a box is.
  const isKeyFirst = useStoryMeasures().kind === 'projector';
  return (
    <div className="story-row">
      <div className="story-count">
        {tally === null ? null : (
          <section className="story-tally" data-testid="tally">
            <h2>{t(tally.of)}</h2>
            {tally.quorums.map((quorum, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the quorums of a tally keep their order
              <div key={i}>
                {quorum.name && <h3>{t(quorum.name)}</h3>}
                <QuorumMarks quorum={quorum} tally={tally} world={world} />
              </div>
            ))}
            {more === 0 ? null : <span className="story-more">{t('story.more', { count: more })}</span>}
          </section>
        )}
        {answer === '' ? (
          <div className="story-note">
            {isOver && <span data-testid="over">{t('story.over')}</span>}
            {notesBehind(found, term, reason).map((text) => (
              <span key={text}>{text}</span>
            ))}
            {marks}
            {isKeyFirst ? general.toReversed() : general}
          </div>
        ) : (
          <p className="story-answer">{answer}</p>
        )}
      </div>
      {next}
    </div>
  );
}
