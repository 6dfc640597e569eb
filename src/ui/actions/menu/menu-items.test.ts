import { describe, expect, it } from 'vitest';
import { hasText } from '../../../engine/i18n/translator';
import { processId } from '../../../engine/kernel/ids';
import { inFlight } from '../../../engine/kernel/intervene';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { refusal } from '../../../engine/kernel/refusal';
import type { Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldOf } from '../../../engine/runs/selectors';
import { entry, playerOf } from '../../../state/player/player-fixture';
import { verbsFor } from './acts';
import { type MenuItem, messageItems } from './menu-items';
import { clockItems, diskItems, lifeItems, linkItems, peerItems, plainDiskItems, timerItems } from './process-items';

function worldAfter(commands: string, servers = 3): AnyWorld {
  const player = playerOf(`---\nservers: ${servers}\n---\nrun settled\n${commands}\n`);
  // The player has run on to the end of the story.
  return worldOf(currentTrace(player.getState()), player.getState().scriptEnd);
}

function itemsIn(world: AnyWorld): readonly MenuItem[] {
  const [one, two] = world.processes as readonly [Process<ProtocolTypes>, Process<ProtocolTypes>];
  const ofProcess = [lifeItems, diskItems, plainDiskItems, clockItems].flatMap((itemsOf) =>
    itemsOf(one, world, entry.story),
  );
  return [...ofProcess, ...timerItems(one, (name) => name), ...linkItems(world, one, two), ...peerItems(world, one)];
}
const idsOf = (items: readonly MenuItem[]): readonly string[] => items.map(({ id }) => id);

const repairs = ['usualDisk', 'usualClock', 'healLink', 'healTo', 'usualLink', 'loseNothing'];
const harm = 'slow disk S1 5x\nskew S1 2x\ncut S1 S2\nslow S1 S2 3x\nloss S1 S2 20%\ncrash S1';

describe('the verbs of a process', () => {
  it.each([
    ['run 1ms', []],
    ['cut S1 -> S2', []],
    ['isolate S5', [5]],
    ['partition S1 S2 / S3 S4 S5', [1, 2]],
  ])('after %j reconnect only those on the smaller side: %j', (commands, reconnected) => {
    const world = worldAfter(commands, 5);
    const verbs = world.processes.map((process) => verbsFor(process, world, entry)[1]?.id);
    expect(verbs).toEqual(world.processes.map(({ id }) => (reconnected.includes(id) ? 'heal' : 'isolate')));
  });

  it('begin with Resume only if it is frozen', () => {
    const world = worldAfter('pause S1\ncrash S2');
    expect(world.processes.map((process) => verbsFor(process, world, entry)[0]?.deed)).toEqual([
      { type: 'resume', process: 1 },
      { type: 'start', process: 2 },
      { type: 'crash', process: 3 },
    ]);
  });
});

describe('the menu of a process', () => {
  it.each(['run 1ms', 'pause S1', 'die S1', 'cut S1 -> S2', harm])(
    'offers only possible acts with texts after %j',
    (commands) => {
      const world = worldAfter(commands);
      for (const { id, amount, actFor } of itemsIn(world)) {
        expect([id, actFor && refusal(world, actFor(amount?.value ?? 0))]).toEqual([id, null]);
        expect([id, hasText('en', `menu.${id}`), hasText('zh-CN', `menu.${id}`)]).toEqual([id, true, true]);
      }
    },
  );

  it('offers to repair every fault', () => {
    expect(idsOf(itemsIn(worldAfter(harm)))).toEqual(expect.arrayContaining(repairs));
    expect(idsOf(itemsIn(worldAfter('run 1ms'))).filter((id) => repairs.includes(id))).toEqual([]);
  });
});

describe('the menu of a message', () => {
  it('explains that dropping it closes its stream, and that nothing arrives twice', () => {
    const [item] = inFlight(worldAfter('S3 create /a "x"'));
    if (item === undefined) throw new Error('a proposal is in flight');
    expect(idsOf(messageItems(item, false))).toEqual(['deliverNow', 'delay', 'dropStream', 'duplicateStream']);
    expect(messageItems(item, false)[1]?.actFor?.(12)).toMatchObject({ type: 'delay', by: 12_000 });
    expect(messageItems(item, true)[0]?.actFor?.(0)).toEqual({ type: 'heal', who: [processId(3), item.to] });
  });
});

it.each([
  ['S1 S2 S3 / S4 S5', ['']],
  ['S1 S2 S3 S4 / S5', ['5']],
  ['S1 S2 / S3 / S4 S5', ['4 1', '4 2', '5 1', '5 2']],
  ['S1 S2 / S3 / S4 / S5', ['5 1', '5 2']],
])('reconnects S5 and its side only with the largest other side: %s', (groups, links) => {
  const world = worldAfter(`partition ${groups}`, 5);
  const [, heal] = verbsFor(world.processes[4] as Process<ProtocolTypes>, world, entry);
  expect(heal.deed.map(({ type, who }) => [type, who.join(' ')])).toEqual(links.map((who) => ['heal', who]));
});
