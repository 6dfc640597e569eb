import type { JSX } from 'react';
import type { Algorithm } from '../../../engine/contract/algorithm';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { useWords } from '../../../engine/i18n/use-words';
import type { Instant } from '../../../engine/kernel/ids';
import { stepAt } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { sceneAt, type ToldRun } from '../../../state/player/story/told-run';
import type { PrintedView, PrintRequest } from '../../layout/printed-view';
import { CodeRow, Surroundings } from './drawing';
import { layoutOf, scrollOf } from './layout';
import { loadAlgorithm } from './load-algorithm';
import { sheetOf } from './sheet';
import { type AnyStep, shownStep } from './steps';
import { toldStep } from './told-step';

interface PrintedAlgorithmProps {
  readonly algorithm: Algorithm;
  /** Another step than that of the sentence. */
  readonly step?: AnyStep | null | undefined;
  readonly run: ToldRun;
  readonly trace: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly now: Instant;
  readonly width: number;
  readonly height: number;
}

export async function loadPrinted({ entry, language, onScreen }: PrintRequest): Promise<PrintedView> {
  const algorithm = await loadAlgorithm(entry.protocol.id, language);
  // The heartbeats of a living cluster are no steps of the printed run.
  const step = onScreen && shownStep({ ...onScreen(), life: null }, algorithm, null);
  return (props) => <PrintedAlgorithm {...props} step={step} algorithm={algorithm} />;
}

/** The step that the sentence of an instant is about. Of a long handler, it has the rows around the lit one. */
function PrintedAlgorithm({
  algorithm,
  step,
  run,
  trace,
  entry,
  now,
  width,
  height,
}: PrintedAlgorithmProps): JSX.Element {
  const t = useWords();
  const told = toldStep(algorithm, trace, at(run.telling.scenes, sceneAt(run, stepAt(trace, now))));
  const shown = step ?? at(trace.steps, told.index) ?? null;
  const sheet = sheetOf({ algorithm, entry, trace, t }, shown, shown?.index === told.index ? told.line : undefined);
  const layout = layoutOf(sheet, { width, height });
  const { window, rows } = layout;
  const scroll = scrollOf(layout);
  return (
    <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={sheet.title}>
      <Surroundings sheet={sheet} layout={layout} />
      <g transform={`translate(${window.left} ${window.top - scroll})`}>
        {rows
          .filter((row) => row.top >= scroll && row.top + row.height <= scroll + window.height + 1)
          .map((row) => (
            <CodeRow key={row.top} row={row} layout={layout} />
          ))}
      </g>
    </svg>
  );
}
