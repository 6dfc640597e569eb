import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../i18n/use-words';
import type { PlayerState } from '../../player/contract';
import { currentTrace } from '../../player/selectors';
import { usePlayer, usePlayerStore } from '../../player/use-player';
import { Modal } from '../modal/modal';
import type { SharePorts } from '../share/ports';
import { KindList } from './kind-list';
import type { KindGroup } from './kinds';
import { PictureFields } from './picture-fields';
import { RangeFields } from './range-fields';
import type { ExportSettings } from './settings';
import { type Exporter, useExport } from './use-export';
import './export-dialog.css';

export function ExportDialog({ ports }: { readonly ports: SharePorts }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const steps = usePlayer((state) => currentTrace(state).steps.length);
  const [settings, setSettings] = useState(() => settingsAtFirst(player.getState()));
  const exporter = useExport(ports.link);
  const change = (part: Partial<ExportSettings>): void => setSettings((now) => ({ ...now, ...part }));
  const list = (group: KindGroup): JSX.Element => (
    <KindList
      key={group}
      group={group}
      isBusy={exporter.state.type === 'busy'}
      make={(kind, use) => exporter.make(kind, use, settings)}
    />
  );
  // Enter saves the handout.
  useEffect(() => document.querySelector<HTMLElement>('[data-testid=export-handout]')?.focus(), []);
  return (
    <Modal id="export" title={t('export.title')} footer={<ExportFooter exporter={exporter} />}>
      {list('print')}
      <p>{t('export.explanation', { count: steps })}</p>
      <div className="export-settings">
        <RangeFields settings={settings} change={change} />
        <PictureFields settings={settings} change={change} />
      </div>
      {(['look', 'read', 'programs'] as const).map(list)}
    </Modal>
  );
}

function settingsAtFirst(state: PlayerState): ExportSettings {
  return {
    ...{ range: 'whole', from: 1, to: Math.max(1, currentTrace(state).steps.length) },
    ...{ theme: document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light', width: 960, speed: 1 },
  };
}

const idle = { id: 'export.idle', values: {} };

/** Shows the progress with a button to cancel, and then the result. */
function ExportFooter({ exporter: { state, cancel } }: { readonly exporter: Exporter }): JSX.Element {
  const t = useWords();
  const isBusy = state.type === 'busy';
  const what = isBusy ? t(`export.${state.kind}`) : '';
  const said = state.type === 'idle' ? [idle] : isBusy ? [] : state.said;
  return (
    <div className="export-footer" data-testid="export-footer" data-state={state.type}>
      <p role={state.type === 'failed' ? 'alert' : 'status'} data-testid="export-said">
        {isBusy ? t('export.making', { what }) : said.map((sentence) => t(sentence)).join(' ')}
      </p>
      {isBusy && (
        <>
          <progress max={1} value={state.share} aria-label={t('export.making', { what })} />
          <button type="button" className="button" data-testid="export-cancel" onClick={cancel}>
            {t('export.cancel')}
          </button>
        </>
      )}
    </div>
  );
}
