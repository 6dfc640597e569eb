import { expect } from 'vitest';
import { entries } from '../../src/cli/entries';
import { exactLines } from '../../src/engine/runs/exact-lines';
import { scenarioText } from '../../src/engine/runs/scenario-text';
import { currentTrace } from '../../src/engine/runs/selectors';
import { perform } from '../../src/engine/scenario/play';
import { fingerprint } from '../../src/engine/sharing/fingerprint';
import { linkOf } from '../../src/engine/sharing/link';
import { openLink } from '../../src/engine/sharing/open-link';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { readTrace } from '../../src/engine/trace-formats/read-trace';
import { writeTrace } from '../../src/engine/trace-formats/write-trace';
import { stretchUpTo, watchStop } from '../../src/features/lecture/model/new-stops';
import { performAlone } from '../../src/features/lecture/model/open-lecture';
import { scriptOf } from '../../src/protocols/shared/test/script';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { deliverOldest } from '../../src/state/player/run/by-hand';
import { sourceOf } from '../../src/state/player/source-fixture';

/** A page on which the user has turned "By hand" on at the very start. */
export function whiteboard(frontMatter: string, commands = '') {
  const scenarios = [sourceOf('whiteboard', `---\n${frontMatter}\n---\n${commands}`)];
  const { getState: state } = createPlayer({ entries, scenarios }, stillClock(), { isWorkbench: false });
  state().actByKey('byHand');
  return {
    state,
    /** Each line must be possible, and each expectation must hold. */
    choose(...lines: readonly string[]) {
      for (const line of lines) {
        state().command(line);
        const { problem, notice } = state();
        expect(problem ?? (notice?.kind === 'error' ? notice : null), line).toBeNull();
      }
    },
    deliverAll() {
      while (deliverOldest(state()));
    },
  };
}

/** The run must come back from a link, a stop of a lecture, a trace file and a scenario. */
export async function expectEveryFormat(state): Promise<void> {
  const [trace, library] = [currentTrace(state), { entries, scenarios: [], questions: [] }];
  const { link } = await linkOf(savedRunOf(state, library), 'https://example.org/');
  const stop = watchStop({ stretch: stretchUpTo(state, 0), picture: 'cards' }, 'By hand');
  const copies = [
    currentTrace((await openLink(new URL(link), library)).run),
    performAlone(stop, library).value.stretch.trace,
    readTrace(writeTrace(trace, state.entry), entries).trace,
    perform(scriptOf(scenarioText(state, exactLines(trace, state.entry)), entries)).trace,
  ];
  expect(copies.map(({ steps }) => fingerprint(steps))).toEqual(copies.map(() => fingerprint(trace.steps)));
}
