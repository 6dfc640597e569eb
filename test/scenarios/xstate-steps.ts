import { isDeepStrictEqual } from 'node:util';
import { oncePer } from '../../src/engine/kernel/once-per';
import { type ChartCall, callLog, start, step } from '../../src/protocols/shared/machine';
import { publicMachine } from '../../src/protocols/shared/test/public-machine';

/** Runs a function, and adds its calls of the bridge to `calls`. */
export function loggingInto<T>(calls: ChartCall[], run: () => T): T {
  callLog.calls = calls;
  try {
    return run();
  } finally {
    callLog.calls = null;
  }
}

const publicMachineOf = oncePer(publicMachine);

/** The calls for which XState's public functions give another state or other effects than the bridge. */
export const differencesFromXState = (calls: readonly ChartCall[]): readonly string[] =>
  calls.flatMap((call) => {
    const { chart } = call;
    const theirs = publicMachineOf(chart);
    if ('input' in call)
      return isDeepStrictEqual(start(chart, call.input), theirs.start(call.input)) ? [] : `${chart.machine.id} starts`;
    const { place, event } = call;
    const isSame = isDeepStrictEqual(step(chart, place, event), theirs.step(place, event));
    return isSame ? [] : `${chart.machine.id} gets ${event.type} in ${JSON.stringify(place.value)}`;
  });
