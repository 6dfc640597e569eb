import type { ChangeEvent, JSX } from 'react';
import type { CrashRole } from '../../../engine/contract/crash-point';
import { useWords } from '../../../engine/i18n/use-words';
import {
  setCrashPanelOpen,
  setCrashRole,
  showAllOutcomes,
  useCrashRole,
  useShowsAllOutcomes,
} from '../../../state/page/crash-panel';
import { usePageStore } from '../../../state/page/use-page';
import { Button, Check } from '../../controls';
import { Tabs } from '../../controls/tabs';
import { useLayout } from '../../layout/use-layout';
import { Sign } from '../../views/time/time-buttons';
import type { PanelContent } from './panel-content';

interface PanelHeadProps {
  readonly content: PanelContent;
  /** The id of a table that has more faults of this protocol. */
  readonly comparison: string | undefined;
}

const crashRoles: readonly CrashRole[] = ['leader', 'follower'];

export function PanelHead({ content: { title, roles, note }, comparison }: PanelHeadProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { kind } = useLayout();
  const showsAll = useShowsAllOutcomes();
  const role = useCrashRole();
  const hint =
    kind === 'phone' || (kind !== 'laptop' && note)
      ? ''
      : t(note || roles ? 'crash-points.hint.short' : 'crash-points.hint');
  const toggle = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    showAllOutcomes(target.checked);
    // A field with the focus would swallow the space bar, and the keys of a clicker.
    if (!target.matches(':focus-visible')) target.blur();
  };
  return (
    <div className="crash-head">
      <h2>{title}</h2>
      {roles && (
        <Tabs
          label={t('crash-points.who')}
          value={role}
          values={crashRoles}
          say={(each) => (kind === 'phone' ? roles[each].alone : roles[each].name)}
          choose={setCrashRole}
          propsOf={(each) => ({ 'data-testid': `crash-role-${each}` })}
        />
      )}
      <p data-testid="crash-note">{`${hint} ${note}`.trim()}</p>
      {comparison !== undefined && kind === 'laptop' && (
        <button
          type="button"
          className="text-link"
          data-testid="crash-comparison"
          onClick={() => page.getState().navigate({ screen: 'table', id: comparison })}
        >
          {t('crash-points.comparison')}
        </button>
      )}
      <Check
        data-testid="all-outcomes"
        checked={showsAll}
        onChange={toggle}
        onKeyDown={(event) => event.key === ' ' && event.stopPropagation()}
      >
        {t('crash-points.showAll')}
      </Check>
      {kind !== 'phone' && (
        <Button kind="quiet" aria-label={t('crash-points.close')} onClick={() => setCrashPanelOpen(false)}>
          <Sign outline="M5 5l14 14M19 5L5 19" />
        </Button>
      )}
    </div>
  );
}
