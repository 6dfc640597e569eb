import { type JSX, useState } from 'react';
import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import { LessonView } from '../../course/ui/lesson-view';
import { useFollow } from '../../course/ui/use-course';
import { type OwnStop, OwnStopContext } from '../../present/ui/own-stop';
import { differsOnlyInComments, type LectureStop, withStops } from '../model/lecture';
import { withSameRun } from '../model/same-run';
import type { Editing } from './use-editing';

interface PresentedLectureProps {
  readonly id: string;
  readonly editing: Editing;
  readonly isSaved: boolean;
}

/** The talk of an own lecture. What the speaker types in the notes window becomes the comments of the stop. */
export function PresentedLecture({ id, editing, isSaved }: PresentedLectureProps): JSX.Element {
  const { lecture, lesson, at, select, change } = editing;
  const follow = useFollow();
  // A new lesson would restart the slide, and reach all phones, at each key.
  const [shown, setShown] = useState({ lecture, lesson: withoutComments(lesson) });
  const isCurrent = differsOnlyInComments(shown.lecture, lecture);
  const current = isCurrent ? shown : withSameRun(shown, { lecture, lesson: withoutComments(lesson) }, at);
  if (!isCurrent) setShown(current);
  const idOf = (stop: LectureStop): string => `${id}/${stop.id}`;
  const stop = lecture.stops[at] as LectureStop;
  const own: OwnStop = {
    id: idOf(stop),
    comments: stop.comments ?? '',
    isSaved,
    setComments: (stopId, comments) => {
      const index = lecture.stops.findIndex((each) => idOf(each) === stopId);
      const noted = lecture.stops[index];
      if (noted) change(withStops(lecture, index, 1, [{ ...noted, comments }]), { field: `${index} comments` });
    },
  };
  return (
    <OwnStopContext value={own}>
      <LessonView lesson={current.lesson} follow={follow} stop={at} moveTo={select} caption={null} />
    </OwnStopContext>
  );
}

/** The notes window has them in its field. */
const withoutComments = (lesson: PerformedLesson): PerformedLesson => ({
  ...lesson,
  stops: lesson.stops.map((stop) => ({ ...stop, comments: undefined })),
});
