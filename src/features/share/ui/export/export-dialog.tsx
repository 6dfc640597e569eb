import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { currentTrace } from '../../../../engine/runs/selectors';
import type { ViewName } from '../../../../engine/story/view-facts';
import type { PlayerState } from '../../../../state/player/contract';
import { usePlayerStore } from '../../../../state/player/use-player';
import { useShownView } from '../../../../ui/band/shown-view';
import { Button, Tabs } from '../../../../ui/controls';
import { Dialog } from '../../../../ui/controls/dialog';
import { shownTheme } from '../../../../ui/hooks/preferences';
import type { SharePorts } from '../ports';
import { ExportPanel } from './export-panel';
import { type ExportChoice, exportChoices } from './kinds';
import { PicturePanel } from './picture-panel';
import type { ExportSettings } from './settings';
import { type Exporter, useExport } from './use-export';
import './export-dialog.css';

export function ExportDialog({ ports }: { readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const view = useShownView();
  const [settings, setSettings] = useState(() => settingsAtFirst(player.getState(), view));
  const [choice, choose] = useState<ExportChoice>('steps');
  const exporter = useExport(ports.link, settings);
  const panel = {
    exporter,
    settings,
    change: (part: Partial<ExportSettings>) => setSettings({ ...settings, ...part }),
  };
  // Enter saves the step trace.
  useEffect(() => document.querySelector<HTMLElement>('[data-testid=export-markdown]')?.focus(), []);
  return (
    <Dialog id="export" title={t('export.title')} footer={<ExportFooter exporter={exporter} />}>
      <Tabs
        label={t('export.title')}
        value={choice}
        values={Object.keys(exportChoices) as ExportChoice[]}
        panelId="export-panel"
        say={(each) => t(`export.choice.${each}`)}
        choose={choose}
        propsOf={(each) => ({ 'data-testid': `export-tab-${each}` })}
      />
      <div id="export-panel" className="export-panel" role="tabpanel" aria-label={t(`export.choice.${choice}`)}>
        {choice === 'picture' ? <PicturePanel {...panel} /> : <ExportPanel choice={choice} {...panel} />}
      </div>
    </Dialog>
  );
}

function settingsAtFirst(state: PlayerState, view: ViewName): ExportSettings {
  return {
    range: 'whole',
    hasEveryStep: false,
    from: 1,
    to: Math.max(1, currentTrace(state).steps.length),
    figure: view,
    isBlank: false,
    view,
    theme: shownTheme(),
    width: 960,
    speed: 1,
  };
}

/** Shows the progress with a button to cancel, and then the result. */
function ExportFooter({ exporter: { state, cancel } }: { readonly exporter: Exporter }): JSX.Element {
  const t = useWords();
  const isBusy = state.type === 'busy';
  const making = isBusy ? t('export.making', { what: t(`export.${state.kind}`) }) : '';
  return (
    <div className="export-footer field-row" data-testid="export-footer" data-state={state.type}>
      <p className="is-wide" role={state.type === 'failed' ? 'alert' : 'status'} data-testid="export-said">
        {isBusy ? making : state.said.map((sentence) => t(sentence)).join(' ')}
      </p>
      {isBusy && (
        <>
          <progress max={1} value={state.share} aria-label={making} />
          <Button data-testid="export-cancel" onClick={cancel}>
            {t('export.cancel')}
          </Button>
        </>
      )}
    </div>
  );
}
