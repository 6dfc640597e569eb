import { type JSX, useEffect, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Code } from '../../../engine/kernel/code';
import type { Carrier } from '../../../engine/lessons/carrier';
import { Button } from '../../../ui/controls';
import { showModal } from '../../../ui/controls/show-modal';
import type { Result } from '../order';
import { Problem, Progress } from './exam-status';
import styles from './own-rule.css?url';
import { useExam } from './use-exam';

interface ConsentProps {
  readonly code: Code;
  readonly carrier: Carrier | null;
  onClose(): void;
}

/** Shows code before it runs anywhere. */
export function ConsentDialog({ code, carrier, onClose }: ConsentProps): JSX.Element {
  const t = useWords();
  const element = useRef<HTMLDialogElement>(null);
  const { running, start } = useExam();
  const [problem, setProblem] = useState<Exclude<Result, { readonly type: 'verdict' }> | null>(null);
  useEffect(() => {
    const leave = showModal(element.current);
    // A key that was meant for the page must not press a button.
    element.current?.focus();
    return leave;
  }, []);
  const close = (): void => element.current?.close();
  const run = (): void => start(code, carrier, (result) => (result.type === 'verdict' ? close() : setProblem(result)));
  return (
    <dialog
      ref={element}
      className="modal rule-consent"
      tabIndex={-1}
      aria-label={t('own-rule.consent')}
      onClose={onClose}
    >
      <link rel="stylesheet" href={styles} precedence="late" />
      <header>
        <h2>{t('own-rule.consent')}</h2>
      </header>
      <div className="modal-body">
        <p>{t('own-rule.consent.about', { rule: code.rule })}</p>
        <pre>{code.source}</pre>
        {running ? <Progress running={running} /> : problem && <Problem result={problem} />}
      </div>
      <footer className="field-row">
        <Button onClick={close}>{t('own-rule.consent.refuse')}</Button>
        <Button kind="primary" disabled={running !== null} onClick={run}>
          {t('own-rule.consent.run')}
        </Button>
      </footer>
    </dialog>
  );
}
