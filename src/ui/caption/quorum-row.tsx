import type { JSX, ReactNode } from 'react';
import type { Tally } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import { usePlayer } from '../../state/player/use-player';
import { EndNote } from './end-note';
import { KeyButton } from './help';
import { QuorumMarks } from './quorum-marks';
import { useQuorumNote } from './quorum-note';
import './quorum-row.css';

interface QuorumRowProps {
  readonly tally: Tally | null;
  /** How many more writes wait. */
  readonly more?: number;
  /** Shown at the right end. */
  readonly next: ReactNode;
  /** Whether to say that the run ends here. */
  readonly isOver?: boolean;
  /** The reason of the claim. The row does not repeat it. */
  readonly reason: string;
  /** The rest of an answer. The row shows all of it. */
  readonly answer?: string;
  /** Whether it stands beside or below the headline. While the run plays, a tally then has that place alone. */
  readonly isCorner?: boolean;
}

/** Who counts already, one message, the key, and the links. */
export function QuorumRow(props: QuorumRowProps): JSX.Element {
  const { tally, more = 0, next, isOver = false, reason, answer = '', isCorner = false } = props;
  const t = useWords();
  const world = usePlayer(worldAtPlayhead);
  const note = useQuorumNote(tally, world);
  const isCounting = usePlayer(({ isPlaying }) => isPlaying) && isCorner && tally !== null;
  return (
    <div className={isCorner ? 'story-row story-corner' : 'story-row'}>
      <div className="story-count">
        {tally === null ? null : (
          <section className="story-tally" data-crowded={isCrowded(tally) || undefined} data-testid="tally">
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
            <EndNote isOver={isOver} hidesIdle={isCorner} tallyNote={note === reason ? '' : note} />
          </div>
        ) : (
          <p className="story-answer">{answer}</p>
        )}
        {answer === '' && <KeyButton />}
      </div>
      {!isCounting && next}
    </div>
  );
}

/** Up to this many places, several quorums leave room for a note in one line. */
const mostInLine = 6;

const isCrowded = ({ quorums }: Tally): boolean =>
  quorums.length > 1 && quorums.reduce((sum, { need }) => sum + need, 0) > mostInLine;
