import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { perform } from '../../../engine/scenario/play';
import { standingOf } from '../../../engine/story/standing';
import { scriptOf } from '../../shared/test/script';

const weights = (heavy: string): string => `servers: 3\nconfig: {groups: [[S1, S2, S3]], weights: {${heavy}: 5}}`;
const groups = 'servers: 5\nconfig: {groups: [[S1], [S2], [S3, S4, S5]]}';
const reconfig = 'servers: 3\nconfig: {reconfigEnabled: on, skipACL: on}';

it.each([
  ['a majority', true, 'servers: 3', 'isolate S1'],
  ['a minority', false, 'servers: 3', 'isolate S3'],
  ['most of the weight alone', true, weights('S3'), 'isolate S3'],
  ['a majority that is too light', false, weights('S1'), 'isolate S1'],
  ['a majority in one of three groups', false, groups, 'isolate S1\nisolate S2'],
  ['only the old half of a joint quorum', false, reconfig, 'isolate S1\nA reconfig -remove 2\nrun 50ms\nisolate A'],
])('the end of a story says that a server with %s leads: %s', (_, leads, setup, faults) => {
  const script = scriptOf(`---\n${setup}\nclients: {A: {servers: [S3]}}\n---\nrun settled\n${faults}\n`, entries);
  const { trace } = perform(script);
  const { entry } = script;
  expect(entry.story.period(trace.head.world).values.name).toMatch(/S[35]/);
  expect(/^story\.(end\.leads|minority)$/.test(standingOf(trace, entry.story)?.id ?? '')).toBe(leads);
});
