import { type CSSProperties, type JSX, useEffect, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { assert } from '../../../engine/kernel/assert';
import { instant } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Registry } from '../../../engine/runs/registry';
import { currentTrace, runUpTo, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { sealedPlayer } from '../../../state/page/study-player';
import { PageProvider, usePage, usePageStore } from '../../../state/page/use-page';
import { beginStory } from '../../../state/player/story/beginning';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Button, Select } from '../../../ui/controls';
import { browserClock } from '../../../ui/hooks/browser-clock';
import { useMeasures } from '../../../ui/layout/measures';
import { useLayoutOf } from '../../../ui/layout/use-layout';
import { useScene } from '../../../ui/layout/use-story';
import { RunFrame } from '../../../ui/page/run-frame';
import { PlayButtons } from '../../../ui/views/time/time-buttons';
import { stopStage } from '../../course/ui/picture/stop-stage';
import { dateAndTime, timeOfDay } from '../model/calendar';
import { type ObservedRun, observedRun } from '../model/play/observed-run';
import type { Report } from '../model/report';
import { shared } from '../model/sentences';
import { systems } from '../systems';
import { playFromLogs } from './play-from-logs';
import { reading } from './reading';
import { Evidence, Sentences } from './sentences';
import '../../course/ui/picture/picture.css';

interface HistoryProps {
  readonly report: Report;
  readonly registry: Registry;
}

/** The observed run has a player of its own. The page never sees it, so it cannot save, link or export it. */
export function History({ report, registry }: HistoryProps): JSX.Element {
  const main = usePageStore();
  const language = usePage((state) => state.language);
  const [first, setFirst] = useState(0);
  const { run, page } = useMemo(() => {
    const system = systems.find(({ name }) => name === report.system);
    assert(system !== undefined, 'a known system has made the report');
    const run = observedRun(report, system, first);
    // The player knows no protocol.
    const trace = run.trace as unknown as AnyTrace;
    const player = sealedPlayer({ entry: run.entry, trace, language, clock: browserClock(window) });
    beginStory(player);
    return { run, page: createPage(player) };
  }, [report, first, language]);
  useEffect(() => () => page.getState().first.getState().pause(), [page]);
  return (
    <PageProvider page={page}>
      <Played {...{ report, run }} playFrom={setFirst} simulate={(text) => simulate(main, registry, text)} />
    </PageProvider>
  );
}

async function simulate(page: PageStore, { entries }: Registry, text: string): Promise<void> {
  // It contains the YAML library.
  const reader = await import('../../../state/player/start/scenario-file').catch(() => null);
  const scenario = reader?.readScenarioFile({ file: 'real-logs', text }, entries).scenario;
  if (!scenario) return reading.setState({ problem: shared(reader ? 'problem.notContinued' : 'problem.notLoaded') });
  playFromLogs(page, scenario);
}

interface PlayedProps {
  readonly report: Report;
  readonly run: ObservedRun;
  /** Plays another part of a long history, from this moment on. */
  playFrom(first: number): void;
  simulate(scenario: string): void;
}

function Played({ report: { chapters, moments, quotes }, run, playFrom, simulate }: PlayedProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const { start, list } = run.trace.setup.config;
  const chapterAt = (at: number): number =>
    Math.max(
      0,
      chapters.findLastIndex((each) => each.at <= start + at / 1000),
    );
  const chosen = usePlayer((state) => chapterAt(worldAtPlayhead(state).now));
  // An observation can wait a moment for its step.
  const seek = (at: number): void => player.getState().stopAt(instant(at + 3));
  const choose = (position: number): void => {
    const moment = moments.findIndex(({ at }) => at >= (chapters[position]?.at ?? 0));
    if (moment < run.first || moment >= run.end) playFrom(Math.max(0, moment));
    // At an observation without a sentence, the last one of the previous chapter would still stand.
    else seek(list.find(({ at, said }) => said !== null && chapterAt(at) >= position)?.at ?? 0);
  };
  const goOn = (): void => {
    const state = player.getState();
    simulate(run.entry.continued?.(runUpTo(currentTrace(state), state.step)) ?? '');
  };
  const told = list.flatMap(({ at, said }) => {
    if (said === null || chapterAt(at) !== chosen) return [];
    const before = (
      <button key={at} type="button" className="text-link" onClick={() => seek(at)}>
        {timeOfDay(start + at / 1000)}
      </button>
    );
    return [{ said, before }];
  });
  const elections = chapters.map(({ at, title }) => `${dateAndTime(at).slice(5, 10)} ${t(title)}`);
  return (
    <section aria-label={t('real-logs.history')} data-testid="history">
      <div className="field-row">
        <PlayButtons />
        <Select
          className="is-wide"
          aria-label={t('real-logs.elections')}
          value={chosen}
          values={[...elections.keys()]}
          say={(i) => elections[i] ?? ''}
          choose={choose}
        />
        <Button kind="primary" onClick={goOn}>
          {t('real-logs.continue')}
        </Button>
      </div>
      <Picture quotes={quotes} />
      <p>{t('real-logs.key')}</p>
      <Sentences key={chosen} all={told} quotes={quotes} />
      {run.end < moments.length && <Button onClick={() => playFrom(run.end)}>{t('real-logs.playOn')}</Button>}
    </section>
  );
}

/** The present sentence, the stage and the time line, in the frame of a lesson. */
function Picture({ quotes }: Pick<Report, 'quotes'>): JSX.Element {
  const t = useWords();
  const { kind, width } = useMeasures(false);
  const layout = useLayoutOf(stopStage(kind, { picture: 'time' }, kind === 'phone' ? { width } : {}));
  const pause = usePlayer((state) => state.pause);
  const scene = useScene();
  const { says, because, proof } = scene?.claim ?? {};
  const size = { '--width': layout.width } as CSSProperties;
  return (
    <>
      <div className="real-now" data-testid="real-now" onClickCapture={pause}>
        <h2 aria-live="polite">{says && t(says)}</h2>
        <p>{because && t(because)}</p>
        {proof && <Evidence key={scene?.at} {...{ proof, quotes }} />}
      </div>
      <div className="story stop-picture" style={size} data-kind={layout.kind}>
        <div className="stop-stage">
          <RunFrame layout={layout} isInFlow stage={{ isNumbered: true }} />
        </div>
      </div>
    </>
  );
}
