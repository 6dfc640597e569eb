import { expect, it } from 'vitest';
import { worldAt } from '../../../engine/kernel/run';
import { last, toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { entries } from '../entries';
import { story } from '../explain/multi/story';

it('Multi-Paxos confirms a slot to only one of two clients with the same value', () => {
  const commands = [
    ...['run 1ms', 'timer S1 silence in 0ms', 'run settled', 'isolate S1', 'S1 propose x'],
    ...['timer S2 silence in 0ms', 'run until S2 leading', 'S2 propose x', 'run 100ms', 'heal', 'run 2s'],
  ];
  const { trace } = perform(
    scriptOf(['---', 'protocol: multi-paxos', 'servers: 3', '---', ...commands].join('\n'), entries),
  );
  const healed = worldAt(trace, last(trace.interventions)?.step ?? 0) as Parameters<typeof story.place>[1];
  const isFilled = healed.processes.map((server) => story.place(server, healed).cells[0]?.committed);
  expect(isFilled).toEqual([false, true, true]);
  expect(
    toArray(trace.head.world.requests).map(({ outcome }) => outcome?.type === 'answered' && outcome.result),
  ).toEqual([
    { error: 'LOST', value: null },
    { error: null, value: '1' },
  ]);
});
