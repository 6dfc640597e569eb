import type { JSX } from 'react';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { Workshop } from '../../../state/page/compare/second-run';
import { useNavigate, usePage } from '../../../state/page/use-page';
import { HeadStart } from '../../../ui/caption/story-head';
import { Cover } from '../../../ui/modal/cover';
import styles from './own-rule.css?url';
import { RuleEditor } from './rule-editor';
import type { Task } from './task';

interface RuleScreenProps {
  readonly name: string;
  readonly tasks: readonly Task[];
  readonly workshop: Workshop;
}

export function RuleScreen({ name, tasks, workshop }: RuleScreenProps): JSX.Element {
  const t = useWords();
  const navigate = useNavigate();
  const back = usePage(({ where }) => where.back);
  const language = usePage((page) => page.language);
  const task = tasks.find(({ rule }) => rule.name === name);
  const choose = (id: string): void => navigate({ screen: 'rule', id }, { back });
  const questionOf = ({ exam, rule }: Task): string | undefined => exam.texts[language]?.[rule.name]?.question;
  const labelOf = ({ entry, rule }: Task): string => `${t(protocolName(entry))} · ${rule.name}`;
  const choices = (
    <div className="rule-choice">
      {task && (
        <select aria-label={t('own-rule.choice')} value={name} onChange={({ target }) => choose(target.value)}>
          {tasks.map((each) => (
            <option key={each.rule.name} value={each.rule.name}>
              {labelOf(each)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
  return (
    <Cover
      id="overview-write"
      label={t('app.screen.rule')}
      title={t('app.screen.rule')}
      head={<HeadStart section="check" />}
      first="h1"
      choices={choices}
    >
      <div className="checker rule-screen">
        <link rel="stylesheet" href={styles} precedence="late" />
        <h1 tabIndex={-1}>{task ? questionOf(task) : t(name === '' ? 'own-rule.list' : 'own-rule.unknown')}</h1>
        <p className="checker-reason">{t('own-rule.about')}</p>
        {task ? (
          <RuleEditor key={name} task={task} workshop={workshop} />
        ) : (
          <ul>
            {tasks.map((each) => (
              <li key={each.rule.name}>
                <button type="button" className="checker-link" onClick={() => choose(each.rule.name)}>
                  {questionOf(each)}
                </button>{' '}
                <small>{labelOf(each)}</small>
              </li>
            ))}
          </ul>
        )}
      </div>
    </Cover>
  );
}
