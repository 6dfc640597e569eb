import type { JSX } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { useWords } from '../../../engine/i18n/use-words';
import type { Instant, StepIndex } from '../../../engine/kernel/ids';
import { stepAt } from '../../../engine/kernel/run';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { ToldRun } from '../../../state/player/story/told-run';
import { figureNow, sheetWith } from './figure-now';
import { FigurePicture } from './figure-picture';
import type { Size } from './geometry';
import { momentOf, movedLast } from './moment';
import { sheetsOf } from './sheets';
import { wordingOf } from './wording';

export interface PrintedStatesProps extends Size {
  readonly run: Pick<ToldRun, 'telling'>;
  readonly trace: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly now: Instant;
}

/** The states at one instant, without a player. If not all kinds of process fit, it shows the one that has moved last. */
export function PrintedStates({ run, trace, entry, now, width, height }: PrintedStatesProps): JSX.Element {
  const t = useWords();
  const wording = wordingOf(t, entry.portrait, trace.setup.code);
  const diagrams = entry.portrait.diagrams(trace.setup);
  const moment = momentOf(trace, stepAt(trace, now) as StepIndex, run.telling, diagrams);
  const sheets = sheetsOf(diagrams, { width, height }, wording);
  const sheet = sheetWith(sheets, movedLast(moment)) ?? sheets[0];
  return (
    <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={t('story.states.title')}>
      <g transform={`scale(${sheet?.scale.toFixed(3)})`}>
        {sheet?.figures.map((figure) => (
          <FigurePicture
            key={figure.diagram.name}
            figure={figureNow(figure, moment, wording, null)}
            wording={wording}
            hasTitle={sheets.length > 1 || sheet.figures.length > 1}
          />
        ))}
      </g>
    </svg>
  );
}
