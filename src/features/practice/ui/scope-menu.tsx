import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Check } from '../../../ui/controls';
import { MenuButton } from '../../../ui/header/menu-button';
import { scopeOf } from '../model/progress';
import { chooseScope } from './study-actions';
import { toggled } from './toggled';
import { useStudy, useStudyState } from './use-study';

const lists = ['first', 'all'] as const;

/** The frequent questions or all, and their topics. It is named after what the list has. */
export function ScopeMenu(): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { list, progress } = useStudyState((state) => state);
  const { leftOut } = scopeOf(progress);
  const parts = [...new Set(study.lessons.flatMap(({ part }) => part ?? []))];
  const count = parts.filter((part) => !leftOut.includes(part)).length;
  const listName = t(`study.list.${list}`);
  const menu = (): JSX.Element => (
    <section className="header-menu study-menu">
      <div className="menu-row">
        {lists.map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={each === list}
            data-testid={`study-list-${each}`}
            onClick={() => chooseScope(study, { isAll: each === 'all' })}
          >
            {t(`study.list.${each}`)}
          </button>
        ))}
      </div>
      <fieldset className="study-scope" aria-label={t('study.sheet.topics')}>
        {parts.map((part) => (
          <Check
            key={part}
            checked={!leftOut.includes(part)}
            onChange={() => chooseScope(study, { leftOut: toggled(leftOut, part) })}
          >
            {t(`course.part.${part}`)}
          </Check>
        ))}
      </fieldset>
    </section>
  );
  return (
    <MenuButton
      kind="quiet"
      className="has-arrow"
      data-testid="study-scope"
      menuName={t('study.list.choose')}
      menu={menu}
    >
      <span>{count < parts.length ? t('study.list.some', { list: listName, count }) : listName}</span>
    </MenuButton>
  );
}
