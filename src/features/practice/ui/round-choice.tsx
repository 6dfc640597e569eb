import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Button } from '../../../ui/controls';
import { ScreenTitle } from '../../../ui/screen/screen-title';
import { questionsLeftIn, type Round } from '../model/round';
import { beginPractice } from './study-actions';
import { useStudy } from './use-study';

interface RoundChoiceProps {
  readonly round: Round;
  readonly wanted: readonly string[];
}

/** Asks before other questions replace an unfinished round. */
export function RoundChoice({ round, wanted }: RoundChoiceProps): JSX.Element {
  const t = useWords();
  const study = useStudy();
  return (
    <div className="study-paper">
      <ScreenTitle data-testid="study-claim">
        {t('study.replace.title', { count: questionsLeftIn(round).length })}
      </ScreenTitle>
      <p className="study-lead">{t('study.replace.about', { count: wanted.length })}</p>
      <div className="study-onward">
        <Button data-testid="study-replace" onClick={() => beginPractice(study, wanted)}>
          {t('study.replace.begin')}
        </Button>
        <Button kind="primary" data-testid="study-keep" onClick={() => study.store.setState({ wanted: null })}>
          {t('study.replace.keep')}
        </Button>
      </div>
    </div>
  );
}
