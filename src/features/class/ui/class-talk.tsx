import { type JSX, type ReactNode, use, useCallback, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../../engine/i18n/use-words';
import type { PerformedLesson, PerformedStop } from '../../../engine/lessons/perform-lesson';
import { isAsking, positionAfter } from '../../../engine/lessons/position';
import { usePage } from '../../../state/page/use-page';
import type { PlayerStore } from '../../../state/player/contract';
import { type Audience, LessonTalk } from '../../course/ui/present/lesson-talk';
import { OwnStopContext } from '../../present/ui/own-stop';
import { type Press, pressBack, pressForward } from '../model/clicker';
import { countsOf } from '../model/counts';
import { answeredIn, closed, ended, movedTo, shownPoll, votingAgain } from '../model/lecturer';
import type { Aside, Place } from '../model/messages';
import { AsidePictures } from './aside-pictures';
import { JoinCode, type OfSession } from './join-code';
import { parcelOf } from './lecture-parcel';
import { NotOnPhones } from './not-on-phones';
import { reportMoments } from './report-moments';
import { SaveCounts } from './save-counts';
import { topicAt } from './topic-at';
import { usePlace } from './use-place';
import { Attendance, FaultVote, VoteBar, VoteSide } from './vote-views';

export interface ClassTalkProps extends OfSession {
  readonly lesson: PerformedLesson;
  readonly stop: number;
  moveTo(stop: number): void;
}

/** A talk that the phones of a class follow. After a reload, it goes on where the stored class is. */
export function ClassTalk({ session, lesson, stop: at, moveTo }: ClassTalkProps): JSX.Element {
  const t = useWords();
  const language = usePage((page) => page.language);
  const { store, change, offer, project } = session;
  const parcel = useMemo(() => parcelOf(lesson), [lesson]);
  const stopId = use(OwnStopContext)?.id;
  const { place: stored } = store.getState().class;
  const { place, isKnown, setPlace } = usePlace(stored, { lecture: parcel.id, stop: at, stopId });
  const [isJoining, setJoining] = useState(stored === null);
  const isEnded = useStore(store, (state) => state.class.isEnded);
  const isReplaced = useStore(store, ({ link }) => link === 'replaced');
  const result = useStore(store, (state) => {
    const poll = shownPoll(state.class);
    return poll?.phase === 'open' || state.link === 'replaced' ? null : poll;
  });
  const hasVotes = useStore(store, (state) => {
    const poll = shownPoll(state.class);
    return poll !== null && answeredIn(poll) > 0;
  });
  const announce = (): void => {
    offer(parcel);
    const topic = topicAt(lesson, place, language, t);
    change((before) => movedTo(before, place, topic && { ...topic, stopId }));
  };
  // Only the speaker resumes an ended class. An edit in another tab does not.
  const onMove = useEffectEvent(() => (isEnded ? undefined : announce()));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the class hears of each place and edit, also when this tab takes it back
  useEffect(() => onMove(), [place, lesson, stopId, isReplaced]);
  const goTo = (next: Place): void => {
    if (isEnded) announce();
    setPlace(next);
  };

  const { isTurned, aside } = place;
  const stop = lesson.stops[at] as PerformedStop;
  const goAside = (to: Aside | null): void => goTo({ ...place, aside: to });
  const obey = (press: Press): void => {
    if (press.type === 'aside') goAside(press.aside);
    else if (press.type === 'join') setJoining(true);
    else if (press.type === 'resume') announce();
    else if (press.type !== 'move') change({ close: closed, again: votingAgain, end: ended }[press.type]);
  };
  const takesPress = (way: 1 | -1): boolean => {
    if (isJoining) {
      setJoining(false);
      return true;
    }
    const press = (way > 0 ? pressForward : pressBack)({
      aside,
      poll: isReplaced ? null : shownPoll(store.getState().class),
      isTurned,
      isFirst: positionAfter(lesson, place, -1) === null,
      isLast: positionAfter(lesson, place, 1) === null,
      hasNoRun: stop.hasNoRun ?? false,
      isEnded,
      playable: stop.kind === 'predict' ? Object.keys(stop.switches ?? {}).map(Number) : [],
    });
    obey(press);
    return press.type !== 'move';
  };

  function instead(): ReactNode {
    if (isJoining)
      return (
        <>
          <JoinCode session={session} />
          <NotOnPhones lesson={lesson} count={parcel.missingPictures} />
        </>
      );
    if (isEnded) return <Ending session={session} />;
    return (
      aside && (
        <>
          <AsidePictures key={aside.type} kind="projector" {...{ stop, isTurned, aside }} />
          {aside.type === 'faults' && <FaultVote session={session} closed={result} />}
        </>
      )
    );
  }

  const follow = useCallback((player: PlayerStore, waits: boolean) => reportMoments(player, waits, project), [project]);
  const isVoting = isAsking(stop, isTurned);
  const audience: Audience = {
    head: <Attendance session={session} />,
    side: isVoting && <VoteSide session={session} closed={result} />,
    below: (option) =>
      result !== null && answeredIn(result) > 0 && <VoteBar session={session} poll={result} option={option} />,
    instead: instead(),
    closeCode: isJoining ? () => setJoining(false) : undefined,
    hasVoted: isVoting && isKnown && hasVotes,
    takesPress,
    takesBack: result?.phase === 'closed',
    follow,
    tools: [
      { key: 'q', label: t('class.qr'), use: () => setJoining(!isJoining) },
      ...(isVoting ? [{ key: 'v', label: t('class.again'), use: () => change(votingAgain) }] : []),
      ...(isVoting || stop.hasNoRun
        ? []
        : [{ key: 'w', label: t('class.break'), use: () => goAside({ type: 'faults' }) }]),
    ],
  };
  return (
    <LessonTalk
      lesson={lesson}
      position={place}
      audience={audience}
      move={(position) => {
        goTo({ ...position, lecture: parcel.id, aside: null });
        moveTo(position.stop);
      }}
    />
  );
}

function Ending({ session }: OfSession): JSX.Element {
  const t = useWords();
  const counts = countsOf(useStore(session.store, (state) => state.class));
  return (
    <div className="slide-points" data-testid="class-ended">
      <h2>{t('class.ended')}</h2>
      <p>{t('class.ended.phones')}</p>
      <SaveCounts counts={counts}>{t('class.csv')}</SaveCounts>
    </div>
  );
}
