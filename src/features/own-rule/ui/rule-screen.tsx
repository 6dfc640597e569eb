import type { JSX } from 'react';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { Workshop } from '../../../state/page/compare/second-run';
import { useNavigate, usePage } from '../../../state/page/use-page';
import { Select } from '../../../ui/controls';
import { CheckScreen } from '../../check/ui/check-screen';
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
  const labels = new Map(tasks.map((each) => [each.rule.name, labelOf(each)]));
  return (
    <CheckScreen id="overview-write" label={t('app.screen.rule')} tab="write">
      <div className="checker rule-screen">
        <link rel="stylesheet" href={styles} precedence="late" />
        <div className="checker-head">
          <h1 tabIndex={-1}>{task ? questionOf(task) : t(name === '' ? 'own-rule.list' : 'own-rule.unknown')}</h1>
          {task && (
            <Select
              aria-label={t('own-rule.choice')}
              value={name}
              values={[...labels.keys()]}
              say={(id) => labels.get(id) ?? id}
              choose={choose}
            />
          )}
        </div>
        <p className="checker-reason">{t('own-rule.about')}</p>
        {task ? (
          <RuleEditor key={name} task={task} workshop={workshop} />
        ) : (
          <div className="rule-list">
            {[...new Set(tasks.map(({ entry }) => entry))].map((entry) => (
              <section key={entry.protocol.id}>
                <h2>{t(protocolName(entry))}</h2>
                <ul>
                  {tasks
                    .filter((each) => each.entry === entry)
                    .map((each) => (
                      <li key={each.rule.name}>
                        <button type="button" className="text-link" onClick={() => choose(each.rule.name)}>
                          {questionOf(each)}
                        </button>
                        <small>{each.rule.name}</small>
                      </li>
                    ))}
                </ul>
              </section>
            ))}
          </div>
        )}
      </div>
    </CheckScreen>
  );
}
