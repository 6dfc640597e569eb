import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import { shownCode } from '../model/keys';
import { answeredIn, type Poll, ranking, roundBefore, shownPoll, splitOf } from '../model/lecturer';
import { faultText } from './fault-text';
import { JoinCode, type OfSession, Trouble } from './join-code';

/** How many are there, or have answered. Only this changes with each answer. */
export function Attendance({ session }: OfSession): JSX.Element {
  const t = useWords();
  const { class: state, phones, link } = useStore(session.store);
  const poll = shownPoll(state);
  const count = poll === null ? 0 : answeredIn(poll);
  return (
    <span className="class-attendance">
      <Trouble session={session} />
      {/* Only the tab that has the class knows its counts. */}
      {link !== 'replaced' && (
        <span data-testid="class-count">
          {poll === null
            ? t('class.present', { count: phones })
            : t('class.answered', { count, all: Math.max(count, phones) })}
        </span>
      )}
      {state.room !== null && <b>{shownCode(state.room)}</b>}
    </span>
  );
}

/** The votes of an option, and those in the round before. `poll` must be closed. */
export function VoteBar({
  session,
  poll,
  option,
}: OfSession & { readonly poll: Poll; readonly option: number }): JSX.Element {
  const t = useWords();
  const split = splitOf(poll);
  const earlier = useStore(session.store, (state) => roundBefore(state.class, poll));
  return (
    <span className="class-bar">
      <i style={{ width: `${(55 * (split[option] ?? 0)) / Math.max(1, ...split)}%` }} />
      <strong data-testid="class-votes">{split[option]}</strong>
      {earlier && poll.kind === 'prediction' && (
        <small>{t('class.earlier', { count: splitOf(earlier)[option] ?? 0 })}</small>
      )}
    </span>
  );
}

/** The QR code, and what the clicker does next. `closed` is null while the vote is open. */
export function VoteSide({ session, closed }: OfSession & { readonly closed: Poll | null }): JSX.Element {
  const t = useWords();
  return (
    <div className="class-side">
      <JoinCode session={session} isSmall />
      <p>{t(`class.next.${closed?.phase ?? 'open'}`)}</p>
    </div>
  );
}

const mostFaults = 4;

export function FaultVote({ session, closed }: OfSession & { readonly closed: Poll | null }): JSX.Element {
  const t = useWords();
  return (
    <div className="slide-vote">
      <ol data-testid="class-ranking">
        {closed === null ? (
          <li>{t('class.break.how')}</li>
        ) : (
          ranking(splitOf(closed))
            .slice(0, mostFaults)
            .map((option) => (
              <li key={option}>
                {faultText(closed.options[option] ?? '', t)}
                <VoteBar session={session} poll={closed} option={option} />
              </li>
            ))
        )}
      </ol>
      <VoteSide {...{ session, closed }} />
    </div>
  );
}
