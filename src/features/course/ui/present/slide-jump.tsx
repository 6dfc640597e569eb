import { type JSX, useEffect, useRef, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { PerformedLesson } from '../../../../engine/lessons/perform-lesson';
import type { Position } from '../../../../engine/lessons/position';
import { usePage } from '../../../../state/page/use-page';
import { Button, Field, Input, verbatim } from '../../../../ui/controls';
import { Dialog } from '../../../../ui/controls/dialog';
import { useKeys } from '../../../../ui/keys/use-keys';
import { slideNames } from './slide-names';

interface Exits {
  jump(stop: number): void;
  close(): void;
}

interface SlideJumpProps extends Exits {
  readonly lesson: PerformedLesson;
  readonly position: Position;
  readonly isOpen: boolean;
}

/** Leads to any slide. While it is closed, it notes what the audience sees. */
export function SlideJump({ lesson, position, isOpen, jump, close }: SlideJumpProps): JSX.Element | false {
  const t = useWords();
  const language = usePage((page) => page.language);
  const [seen, setSeen] = useState<readonly Position[]>([position]);
  if (!seen.some(({ stop, isTurned }) => stop === position.stop && isTurned === position.isTurned))
    setSeen([...seen, position]);
  return (
    isOpen && (
      <SlideList names={slideNames(lesson.stops, seen, language, t)} at={position.stop} jump={jump} close={close} />
    )
  );
}

interface SlideListProps extends Exits {
  readonly names: readonly string[];
  readonly at: number;
}

const ways: Readonly<Record<string, number>> = { ArrowDown: 1, PageDown: 1, ArrowUp: -1, PageUp: -1 };

function SlideList({ names, at, jump, close }: SlideListProps): JSX.Element {
  const t = useWords();
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const [typed, setTyped] = useState('');
  // A Chinese keyboard can write wide digits.
  const chosen = typed === '' ? at : Number(typed.normalize('NFKC')) - 1;
  const exists = names[chosen] !== undefined;
  const go = (stop: number): void => {
    close();
    jump(stop);
  };
  useEffect(() => field.current?.focus(), []);
  useEffect(() => void list.current?.children[chosen]?.scrollIntoView({ block: 'center' }), [chosen]);
  // Digits can come before the field has the focus, or while a row has it.
  useKeys('dialog', ({ key, target }) => {
    const way = ways[key];
    if (way !== undefined) setTyped(String(Math.max(1, Math.min((exists ? chosen : at) + 1 + way, names.length))));
    else if (key === 'Escape') close();
    else if (key === 'Enter' && exists && !(target instanceof HTMLButtonElement)) go(chosen);
    else if (target === field.current) return false;
    else if (/^\d$/.test(key)) setTyped(typed + key);
    else if (key === 'Backspace') setTyped(typed.slice(0, -1));
    else return false;
    return true;
  });
  const footer = (
    <>
      {!exists && <p role="alert">{t('presenter.jump.missing', { all: names.length })}</p>}
      <Field label={t('presenter.jump.number')} isInline>
        <Input
          ref={field}
          inputMode="numeric"
          size={4}
          value={typed}
          placeholder={String(at + 1)}
          aria-invalid={!exists}
          onChange={({ target }) => setTyped(target.value)}
          {...verbatim}
        />
      </Field>
    </>
  );
  return (
    <Dialog id="jump" title={t('presenter.jump')} footer={footer} onClose={close}>
      <ol ref={list} className="slide-list">
        {names.map((name, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a slide is known by its number
          <li key={i}>
            <Button
              kind={i === chosen ? 'primary' : 'quiet'}
              aria-current={i === at}
              tabIndex={i === chosen ? 0 : -1}
              onClick={() => go(i)}
            >
              <b>{i + 1}</b> <span>{name}</span>
            </Button>
          </li>
        ))}
      </ol>
    </Dialog>
  );
}
