import { useMemo } from 'react';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { rewind } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { commandText } from '../../../../engine/runs/command-text';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { type StepSummary, summarize } from './step-summary';

/** Returns a function that summarizes a step. */
export function useSummaries(): (step: Step<ProtocolTypes>) => StepSummary {
  const trace = useThrottledPlayer(currentTrace);
  const entry = usePlayer((state) => state.entry);
  return useMemo(() => {
    const { portrait } = entry;
    return (step) =>
      summarize(step, {
        ...{ portrait, setup: trace.setup },
        commandOf: (act) => {
          // The name of a message in a command depends on what was in flight at that time.
          const command = commands.get(step) ?? commandText(act, rewind(trace, step.index - 1), entry);
          commands.set(step, command);
          return command;
        },
      });
  }, [trace, entry]);
}

/** Commands need a slow search in the run. All versions and branches of a run share their steps. */
const commands = new WeakMap<Step<ProtocolTypes>, string>();
