import { memo } from 'react';
import { useStore } from 'zustand';
import type { ProcessFigure } from '../../../../engine/contract/describe';
import { lifeOf } from '../../../../engine/contract/story';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn } from '../../../../engine/kernel/world';
import { currentTrace, worldAtPlayhead, worldBefore } from '../../../../engine/runs/selectors';
import { ownName } from '../../../../engine/story/own-name';
import { useOpenDialog } from '../../../../state/page/use-page';
import { currentScene } from '../../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { Button, Tabs } from '../../../../ui/controls';
import { type LogSource, LogTable } from '../../../../ui/panels/log-table';
import { chosenTab, type Overview, type ProtocolPanel } from '../../../../ui/panels/panel';
import { paintOf } from '../../../../ui/stage/era-colour';
import { eraClass } from '../../../../ui/stage/mark';
import { fieldRows } from './figure-changes';
import { inspectedProcess } from './inspected';
import { StateTable } from './state-table';
import { useFigure } from './use-figure';
import './inspector.css';

interface InspectorProps {
  readonly panels: readonly ProtocolPanel[];
  readonly tools?: readonly Overview[] | undefined;
}

/** One process: its state, and what it knows. */
export const Inspector = memo(function Inspector({ panels, tools }: InspectorProps) {
  const t = useWords();
  const trace = useThrottledPlayer(currentTrace);
  const world = useThrottledPlayer(worldAtPlayhead);
  const before = useThrottledPlayer(worldBefore);
  const scene = useThrottledPlayer(currentScene);
  const selection = usePlayer((state) => state.selection);
  const entry = usePlayer((state) => state.entry);
  const openDialog = useOpenDialog();
  const { portrait, story } = entry;
  const chosen = useStore(chosenTab, ({ id }) => id);
  const process = inspectedProcess(world, selection, entry, scene?.claim);
  const figure = useFigure(process?.id, world);
  const figureBefore = useFigure(process?.id, before);
  if (process === null || figure === null) return null;
  const own = panels.filter(({ kinds }) => kinds?.includes(process.kind) !== false);
  const tabs = [...own, ...ownTabs.filter(({ id }) => panels.every((panel) => panel.id !== id))];
  // Some processes never have a log.
  const usual = panels.length === 0 && figure.log.length + figure.earlier === 0 ? tabs.at(-1) : tabs[0];
  const tab = (tabs.find(({ id }) => id === chosen) ?? usual)?.id ?? '';
  const labels = new Map(tabs.map(({ id, labelId }) => [id, t(labelId)]));
  const Panel = own.find(({ id }) => id === tab)?.component;
  const phase = figure.phase === null ? [] : [ownName(t, portrait, `phase.${figure.phase}`)];
  const life = lifeOf(process);
  const state = life === 'up' ? figure.state : t(`story.stage.${life === 'down' ? 'dead' : life}`);
  const era = eraClass(paintOf(story.place(process, world)));
  return (
    <section className={`inspector ${era}`} aria-label={t('inspector.title')} data-testid="inspector">
      {tools === undefined ? null : (
        <div className="inspector-tools to-overview">
          {tools.map(({ id, labelId }) => (
            <Button key={id} aria-haspopup="dialog" data-testid={`open-${id}`} onClick={() => openDialog(id)}>
              {t(labelId)}
            </Button>
          ))}
        </div>
      )}
      <h2>
        {nameIn(world, process.id)} <small>{t('story.plain', { text: [state, ...phase] })}</small>
      </h2>
      <Tabs
        label={t('inspector.tabs')}
        value={tab}
        values={[...labels.keys()]}
        panelId="inspector-panel"
        say={(id) => labels.get(id)}
        choose={(id) => chosenTab.setState({ id })}
        propsOf={(id) => ({ id: `inspector-tab-${id}` })}
      />
      <div
        className="tab-panel"
        id="inspector-panel"
        role="tabpanel"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by key
        tabIndex={0}
        aria-labelledby={`inspector-tab-${tab}`}
      >
        {Panel !== undefined ? (
          <Panel key={tab} process={process} world={world} before={before} trace={trace} />
        ) : tab === 'log' ? (
          <LogTable source={logOf(process.id, figure)} />
        ) : (
          <StateTable rows={fieldRows(figureBefore?.fields ?? null, figure.fields)} />
        )}
      </div>
    </section>
  );
});

const ownTabs = ['log', 'state'].map((id) => ({ id, labelId: `inspector.tab.${id}` }));

/** The end of the log, for protocols without a log panel of their own. */
const logOf = (process: ProcessId, { log, earlier }: ProcessFigure): LogSource => ({
  ...{ process, length: log.length, earlier, snapshotEnd: 0 },
  at: (position) => log[position] ?? null,
});
