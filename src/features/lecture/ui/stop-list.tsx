import { type JSX, useEffect, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { headingOf, textOf } from '../../../engine/lessons/lesson-text';
import { usePage } from '../../../state/page/use-page';
import { Button } from '../../../ui/controls';
import { withStopMoved, withStops } from '../model/lecture';
import { StopForm } from './stop-form';
import { useEditing } from './use-editing';

/** The stops in their order. One is open, with its texts. */
export function StopList(): JSX.Element {
  const t = useWords();
  const language = usePage((page) => page.language);
  const { lesson, at, select } = useEditing();
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    if (at > 0) list.current?.children[at]?.scrollIntoView({ block: 'nearest' });
  }, [at]);
  return (
    <ol ref={list} className="lecture-stops">
      {lesson.stops.map((stop, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a stop is known by its number
        <li key={i} aria-current={i === at ? 'step' : undefined}>
          <button type="button" data-testid="lecture-stop" aria-expanded={i === at} onClick={() => select(i)}>
            <small>{i + 1}</small>
            <span>{headingOf(stop, textOf(stop, language).headline || '…', t)}</span>
          </button>
          {i === at && <Moves />}
          {i === at && <StopForm stop={stop} />}
        </li>
      ))}
    </ol>
  );
}

function Moves(): JSX.Element {
  const t = useWords();
  const { lecture, at, change } = useEditing();
  const move = (name: string, stop: number): JSX.Element => (
    <Button
      kind="quiet"
      data-testid={`lecture-${name}`}
      disabled={lecture.stops[stop] === undefined}
      onClick={() => change(withStopMoved(lecture, at, stop), { stop })}
    >
      {t(`lecture.${name}`)}
    </Button>
  );
  return (
    <div className="lesson-tools">
      {move('up', at - 1)}
      {move('down', at + 1)}
      <Button kind="quiet" data-testid="lecture-remove" onClick={() => change(withStops(lecture, at, 1, []))}>
        {t('lecture.remove')}
      </Button>
    </div>
  );
}
