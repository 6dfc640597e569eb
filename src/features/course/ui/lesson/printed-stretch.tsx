import { type JSX, useMemo } from 'react';
import { loadExportTexts } from '../../../../engine/i18n/load-texts';
import { createTranslator } from '../../../../engine/i18n/translator';
import { useWords } from '../../../../engine/i18n/use-words';
import { textOf } from '../../../../engine/lessons/lesson-text';
import { narrate } from '../../../../engine/narration/narrate';
import { plainOptions } from '../../../../engine/narration/narration';
import { lastStep } from '../../../../engine/runs/timeline';
import type { Shown } from '../../../../state/page/study-player';
import { usePage } from '../../../../state/page/use-page';
import { PrintedBand } from '../../../../ui/band/printed-band';
import { views } from '../../../../ui/band/views';
import { inParts } from '../../../../ui/hooks/in-parts';
import type { PrintedView } from '../../../../ui/layout/printed-view';
import { PrintedStage } from '../../../../ui/page/printed-stage';
import { IsAsking } from '../../../../ui/stage/ring';
import { RulesOffLine } from '../../../../ui/stage/rules-off';
import { shownTrace, stretchPlayer } from '../picture/stretch-player';
import { quotesIn } from '../picture/view-of';
import type { HandoutPlan } from './handout-plan';
import { PrintedSteps } from './printed-steps';
import type { PlannedStretch } from './stretch-plan';
import { stretchSteps } from './stretch-steps';

/** The options of a question stand between these two, so they are separate. */
export interface PrintedStretch {
  readonly steps: JSX.Element | null;
  readonly picture: JSX.Element;
}

export type PrintedStretches = ReadonlyMap<PlannedStretch, PrintedStretch>;

/** Loads and lays out all that the stretches of a handout show, because the print dialog waits for nothing. */
export async function loadStretches(
  { questions, rest }: HandoutPlan,
  manner: Pick<Shown, 'language' | 'clock'>,
): Promise<PrintedStretches> {
  const { language } = manner;
  await loadExportTexts(language);
  const t = createTranslator(language);
  const printed = new Map<PlannedStretch, PrintedStretch>();
  for (const { stop, isRevealed, stretches } of [...questions, ...rest])
    for (const planned of stretches) {
      const { stretch, view, isSealed } = planned;
      const { entry } = stretch;
      const onScreen = () => stretchPlayer(stretch, isSealed, manner).getState();
      const View = view && (await views[view].loadPrinted({ entry, language, onScreen }));
      const steps =
        planned.steps && (await inParts(stretchSteps(planned, planned.steps, await entry.annotator?.(), t)));
      const quotes = quotesIn(textOf(stop, language), isRevealed);
      const hasSteps = steps !== null && steps.paragraphs.length + steps.rows.length > 0;
      printed.set(planned, {
        steps: hasSteps ? <PrintedSteps {...steps} /> : null,
        picture: <PrintedPicture planned={planned} View={View} quotes={quotes} />,
      });
    }
  return printed;
}

interface PrintedPictureProps {
  readonly planned: PlannedStretch;
  readonly View: PrintedView | null;
  readonly quotes: readonly string[];
}

function PrintedPicture({ planned, View, quotes }: PrintedPictureProps): JSX.Element {
  const t = useWords();
  const { stretch, isSealed, hasStage, sheet, seeAlso } = planned;
  const { entry, to } = stretch;
  const language = usePage((page) => page.language);
  const trace = shownTrace(stretch, isSealed);
  const run = useMemo(
    () => narrate(trace, entry, plainOptions(language, lastStep(trace))).everyStep,
    [trace, entry, language],
  );
  const stops = seeAlso.map((index) => String(index + 1));
  return (
    <>
      {stops.length > 0 && <small>{t('export.print.see', { stops, count: stops.length })}</small>}
      {!hasStage && <RulesOffLine portrait={entry.portrait} setup={trace.setup} />}
      {hasStage && (
        <IsAsking value={isSealed}>
          <PrintedStage
            run={run}
            entry={entry}
            trace={trace}
            now={to}
            restsAt={to}
            title=""
            hasClient={planned.hasClient}
          />
        </IsAsking>
      )}
      {View && <PrintedBand View={View} run={run} entry={entry} trace={trace} now={to} sheet={sheet} quotes={quotes} />}
    </>
  );
}
