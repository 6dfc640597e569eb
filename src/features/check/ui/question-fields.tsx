import type { JSX } from 'react';
import { askSentence } from '../../../engine/findings/check-words';
import type { Inquiry } from '../../../engine/findings/inquiry';
import type { Subject } from '../../../engine/findings/plan';
import { bugsText, ruleText, variantText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { RuleId } from '../../../engine/kernel/protocol';
import { openInquiry } from '../../../state/page/checking';
import { usePageStore } from '../../../state/page/use-page';
import { Field, Select } from '../../../ui/controls';

interface QuestionProps {
  readonly subject: Subject;
  readonly inquiry: Inquiry;
}

/** Each goal has an address of its own. The other fields keep their values. */
export function GoalChoice({ subject, inquiry }: QuestionProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const anything = inquiry.rule === null ? 'check.form.anyGoal' : 'check.form.ruleGoal';
  return (
    <Field label={t('check.form.goal')}>
      <Select
        data-testid="goals"
        value={inquiry.goal ?? ''}
        values={['', ...subject.model.goals.map(({ id }) => id)]}
        say={(id) => t(id === '' ? anything : askSentence(id))}
        choose={(id) => openInquiry(page, { ...inquiry, goal: id === '' ? null : id })}
      />
    </Field>
  );
}

interface RuleChoiceProps extends QuestionProps {
  readonly off: readonly RuleId[];
  change(changes: Partial<Inquiry>): void;
}

/** The rules that are off in the user's cluster come first. */
export function RuleChoice({ subject, inquiry, off, change }: RuleChoiceProps): JSX.Element {
  const t = useWords();
  const { entry, model } = subject;
  // Another variant may not have this rule. An engineer knows a bug by its number.
  const nameOf = (id: RuleId): string => {
    const [name, trial = {}] = [t(ruleText(entry, id)), model.trials[id]];
    const variant =
      model.variants && !('whyNot' in trial) ? variantText(subject, trial.fields, t) : bugsText(entry, [id], t);
    return name.includes(variant) ? name : t('check.variant', { name, variant });
  };
  const switches = entry.protocol.rules.filter(({ isSwitch }) => isSwitch).map(({ id }) => id);
  return (
    <Field label={t('check.form.rule')}>
      <Select
        data-testid="check-rule"
        value={off.join()}
        values={['', ...new Set([...(inquiry.own?.rulesOff ?? []), ...switches])]}
        say={(id) => (id === '' ? t('check.form.noRule') : nameOf(id))}
        choose={(rule) =>
          change(rule === '' ? { hasAllRules: true } : { rule, variant: undefined, hasAllRules: false, isOwn: false })
        }
      >
        {off.length > 1 && <option value={off.join()}>{t('check.rulesOff', { count: off.length })}</option>}
      </Select>
    </Field>
  );
}
