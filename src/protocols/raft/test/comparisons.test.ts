import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { shippedScenarios } from '../../../cli/shipped';
import { toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { tell } from '../../../engine/story/telling';
import { scriptOf } from '../../shared/test/script';

const shipped = (id: string) =>
  scriptOf(readFileSync(shippedScenarios().find((each) => each.id === id)?.path ?? '', 'utf8'), entries);

it('Raft stands still for at most nine sentences of ZooKeeper after the same crash', () => {
  const [raft = [], zookeeper = []] = ['raft-same-crash', 'zookeeper-same-crash']
    .map(shipped)
    .map((script) => toArray(tell(perform(script).trace, script.entry.story).scenes));
  expect(zookeeper.filter(({ at }) => at > (raft.at(-1)?.at ?? 0)).length).toBeLessThanOrEqual(9);
});

it('the comparison with Multi-Paxos ends with why the lost write does no harm', () => {
  expect(shipped('raft-or-multi-paxos').commands.at(-1)).toMatchObject({
    texts: { en: expect.stringMatching(/^Both are safe/) },
  });
});
