import type { CSSProperties } from 'react';
import { type JSX, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Block } from '../../../../engine/lessons/lesson';
import { textOf } from '../../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { isAsking } from '../../../../engine/lessons/position';
import { followTo } from '../../../../state/page/open-link';
import { usePage } from '../../../../state/page/use-page';
import { Button } from '../../../../ui/controls';
import { JudgedHistory } from '../../../../ui/history/judged-history';
import type { Kind } from '../../../../ui/layout/measures';
import { useCourse } from '../use-course';
import { StopLine } from './stop-line';
import { stopWidths } from './stop-stage';

interface StopHistoryProps {
  readonly stop: PerformedStop;
  readonly history: string;
  readonly isTurned: boolean;
  readonly line?: readonly Block[] | undefined;
  readonly kind: Kind;
}

const rooms: Readonly<Record<Kind, number>> = { laptop: 440, compact: 440, projector: 540, phone: 160 };

/** The picture of a stop that has a history. An open prediction has no verdict, and its bars stay where they are. */
export function StopHistory({ stop, history, isTurned, kind, line = [] }: StopHistoryProps): JSX.Element {
  const t = useWords();
  const { main } = useCourse();
  const language = usePage((page) => page.language);
  const [dragged, setDragged] = useState(history);
  const isSealed = isAsking(stop, isTurned);
  const text = isSealed ? history : dragged;
  return (
    <div
      className="story stop-picture stop-history"
      style={{ '--width': stopWidths[kind] } as CSSProperties}
      data-kind={kind}
      data-testid="stop-picture"
    >
      <header className="stop-headline" data-progress="arrived">
        <h2 data-testid="stop-headline">{textOf(stop, language).headline}</h2>
        {line.length > 0 && <StopLine blocks={line} />}
      </header>
      <JudgedHistory text={text} room={rooms[kind]} isSealed={isSealed} onChange={isSealed ? undefined : setDragged} />
      <footer>
        {!isSealed && kind !== 'projector' && (
          <Button onClick={() => followTo(main, { screen: 'history', text })}>{t('history.edit')}</Button>
        )}
        {text !== history && <Button onClick={() => setDragged(history)}>{t('history.reset')}</Button>}
      </footer>
    </div>
  );
}
