import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import { Button } from '../../../ui/controls';

/** A number of the form. */
export interface Count {
  /** Such as “3 servers”. Its value `count` is the number, and the text `ID.label` names the field. */
  readonly phrase: Sentence;
  readonly least: number;
  set(count: number): void;
}

const most = 9;

export function Stepper({ phrase, least, set }: Count): JSX.Element {
  const t = useWords();
  const count = Number(phrase.values.count);
  const button = (way: 'fewer' | 'more', next: number, isPossible: boolean): JSX.Element => (
    <Button
      kind="quiet"
      aria-label={t(`check.step.${way}`, { text: t(phrase) })}
      aria-disabled={!isPossible}
      onClick={() => isPossible && set(next)}
    >
      {way === 'more' ? '+' : '−'}
    </Button>
  );
  return (
    <div className="labelled" data-inline>
      {t({ id: `${phrase.id}.label`, values: {}, defaultText: t(phrase) })}
      <span className="field checker-stepper">
        {button('fewer', count - 1, count > least)}
        <output>{count}</output>
        {button('more', count + 1, count < most)}
      </span>
    </div>
  );
}
