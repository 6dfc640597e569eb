import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shippedScenarios } from '../../../cli/shipped';
import { perform } from '../../../engine/scenario/play';
import { changes } from '../../../engine/trace-formats/moments';
import { exitsOf } from '../../../features/workbench/ui/inspector/states';
import { scriptOf } from '../../shared/test/script';
import { raftEntry } from '../entries';
import { stateOf } from '../explain/cluster';
import { portrait } from '../explain/portrait';

const traceOf = (text: string) => perform(scriptOf(text, [raftEntry])).trace;

it('draws the transitions of figure 3.3, and names the sections of the others', () => {
  const chart = portrait.chart('server', traceOf('---\nprotocol: raft\n---').setup);
  const exits = ['follower', 'candidate', 'leader'].map((state) =>
    exitsOf(chart, [state]).map(({ name, causes }) => [name, ...causes]),
  );
  expect(exits).toEqual([
    [['candidate', 'electionTimeout', 'TimeoutNow']],
    [
      ['follower', 'higher term', 'current leader'],
      ['candidate', 'electionTimeout'],
      ['leader', 'hasMajority'],
    ],
    [['follower', 'higher term', 'removed (section 4.2.2)', 'check-quorum (section 6.2)']],
  ]);
});

it('draws every transition that a server takes in a shipped run', () => {
  const paths = shippedScenarios().flatMap(({ path }) => (path.includes('/protocols/raft/') ? [path] : []));
  for (const path of paths) {
    const trace = traceOf(readFileSync(path, 'utf8'));
    const chart = portrait.chart('server', trace.setup);
    for (const { step, ...worlds } of changes(trace)) {
      const { occurrence } = step;
      if (occurrence.type !== 'event') continue;
      const [before, after] = [worlds.before, worlds.after].map(({ processes }) =>
        stateOf(processes.find(({ id }) => id === occurrence.process)),
      );
      if (before === undefined || before === after) continue;
      expect(exitsOf(chart, [before]).map(({ name }) => name)).toContain(after);
    }
  }
});
