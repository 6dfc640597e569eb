import type { JSX } from 'react';
import type { PerformedLesson } from '../../course/perform-lesson';
import { stopNameAt } from '../../course/stop-names';
import { useWords } from '../../i18n/use-words';
import { packLecture } from '../../lecture/lecture-link';
import { addressOf } from '../../page/routes';
import { useCourse } from '../course/use-course';
import { isLocal } from '../share/is-local';
import { thisPage } from './browser-wire';
import { publicText } from './lecture-parcel';
import { longestQrText, QrCode } from './qr-code';

/** Without a relay, the QR code opens the present stop. Of an own lecture, it carries only that stop. */
export function MomentCode({ lesson, stop }: { readonly lesson: PerformedLesson; readonly stop: number }): JSX.Element {
  const t = useWords();
  const isShipped = useCourse().lessons.some(({ id, part }) => id === lesson.id && part === lesson.part);
  const fragment = isShipped
    ? addressOf({ screen: 'lesson', id: lesson.id, stop: stopNameAt(lesson, stop) })
    : `#lecture=${packLecture(publicText({ ...lesson, stops: lesson.stops.slice(stop, stop + 1) }))}`;
  const link = thisPage() + fragment;
  return (
    <div className="class-join" data-testid="class-moment">
      {link.length <= longestQrText && <QrCode link={link} />}
      <div>
        <h2>{t(link.length <= longestQrText ? 'class.moment' : 'class.moment.long')}</h2>
        {isLocal(link) && <p role="note">{t('class.moment.local')}</p>}
      </div>
    </div>
  );
}
