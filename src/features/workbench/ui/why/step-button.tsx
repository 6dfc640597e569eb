import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer } from '../../../../state/player/use-player';
import { timeText } from '../../../../ui/panels/time-text';
import { stepPlace, stepTitle } from '../events/step-words';
import { useSummaries } from '../events/use-summaries';

/** Names a step. A click moves the playhead there. */
export function StepButton({ step }: { readonly step: Step<ProtocolTypes> }): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const { portrait } = usePlayer((state) => state.entry);
  const seekStep = usePlayer((state) => state.seekStep);
  const summary = useSummaries()(step);
  return (
    <button type="button" className="why-step" data-step={step.index} onClick={() => seekStep(step.index)}>
      {timeText(step.at)} <b>{stepPlace(summary, setup)}</b> {stepTitle(summary, t, portrait)}
    </button>
  );
}
