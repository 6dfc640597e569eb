import type { WhatIf } from '../../../../engine/contract/story';
import type { Facts } from '../../../../engine/kernel/protocol';
import { nameIn, type Process, type World } from '../../../../engine/kernel/world';
import { findNode } from '../../../zookeeper/model/data/data-tree';
import { withoutChroot } from '../../model/client/paths';
import { hasEnded } from '../../model/client/state';
import { watchedPaths } from '../../model/client/watches';
import { clientOf, clientsIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { ephemeralsOf } from '../../model/tree/walk';
import { hasLost, isServed, shortPath, tellerIn } from '../overview';
import { say } from './say';

export const whatIf = (id: string, name: string, command: string, more: Facts = {}): WhatIf => ({
  asks: say(`ask.${id}`, { name, ...more }),
  commands: [`${command} ${name}`],
});

/** What to try with the clients at the end of a run. The first question that fits one of them wins. */
export function offer(world: World<Service>): WhatIf | null {
  const paused = clientsIn(world).find(({ status }) => status === 'paused');
  if (paused !== undefined) return whatIf('wakes', nameIn(world, paused.id), 'resume');
  const served = clientsIn(world).filter((each) => isServed(world, each) && !hasLost(world, each));
  for (const ask of [aboutHolder, aboutEphemeral, aboutWatch])
    for (const process of served) {
      const found = ask(world, process);
      if (found !== null) return found;
    }
  return null;
}

function aboutHolder(world: World<Service>, process: Process<Service>): WhatIf | null {
  const holds = clientOf(process)?.program?.holds;
  if (!holds) return null;
  const name = nameIn(world, process.id);
  const isAwaited = clientsIn(world).some((each) => clientOf(each)?.program?.shows?.key === 'waits');
  return isAwaited
    ? { asks: say('ask.releases', { name }), commands: [`${name} release`] }
    : whatIf('holderDies', name, 'crash', { kind: holds.kind });
}

function aboutEphemeral(world: World<Service>, process: Process<Service>): WhatIf | null {
  const [client, tree] = [clientOf(process), tellerIn(world)?.tree];
  if (client?.session == null || tree === undefined || ephemeralsOf(tree, client.session).length === 0) return null;
  const isProvider = client.program?.shows?.key === 'registered';
  return whatIf(isProvider ? 'providerDies' : 'ownerDies', nameIn(world, process.id), 'crash');
}

function aboutWatch(world: World<Service>, process: Process<Service>): WhatIf | null {
  const [client, tree] = [clientOf(process), tellerIn(world)?.tree];
  if (client === null || hasEnded(client) || tree === undefined) return null;
  const watched = (['data', 'persistent', 'recursive'] as const).flatMap((kind) => watchedPaths(client, kind));
  // Other paths would need quotes in a command.
  const full = watched.find((each) => /^[\w/.-]+$/.test(each) && findNode(tree, each) !== null);
  if (full === undefined) return null;
  const [name, path] = [nameIn(world, process.id), withoutChroot(client.options.chroot, full)];
  return { asks: say('ask.changes', { path: shortPath(path) }), commands: [`${name} set ${path} newer`] };
}
