import { expect, it } from 'vitest';
import { begin } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import { zookeeper } from '../model/protocol';
import type { ZooKeeper } from '../model/state';
import { create, goOn, runOf } from '../test/run-fixture';
import { portrait } from './portrait';

/** Every sent message as text. */
const messagesOf = ({ setup, steps }: Trace<ZooKeeper>): readonly string[] =>
  [...slice(steps)]
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.type === 'send' ? [JSON.stringify(portrait.message(effect.message, setup))] : []));

it('votes and forwarded requests name servers as the setup does', () => {
  const { setup } = runOf({ servers: 3 });
  const renamed = { ...setup, processes: setup.processes.map((server) => ({ ...server, name: `N${server.id}` })) };
  const [texts, renamedTexts] = [setup, renamed].map((each) =>
    messagesOf(goOn(begin(zookeeper, each), 500, create(1, '/a'), 50)),
  );
  expect(renamedTexts).toEqual(texts?.map((text) => text.replace(/\bS(?=\d)/g, 'N')));
  expect(renamedTexts).toContainEqual(expect.stringContaining('"server":"N1"'));
});
