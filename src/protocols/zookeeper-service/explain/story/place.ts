import { isToken, lifeOf, type Place } from '../../../../engine/contract/story';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, nameIn, type Process, type World } from '../../../../engine/kernel/world';
import { placeCache, plainPlace } from '../../../shared/story';
import { place as ensemblePlace } from '../../../zookeeper/explain/story/place';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { type ClientContext, hasEnded, isConnected } from '../../model/client/state';
import { servingOf } from '../../model/server/turn';
import { clientOf, serverOf, serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { isStandalone } from '../../model/tree/members';
import { hasLost, shortPath } from '../overview';
import { say, shown } from './say';

const cached = placeCache<Service>();
const namingNewest = oncePer((usual: Place): Place => ({ ...usual, namesNewestEntry: true }));
const withoutEpoch = oncePer(
  (usual: Place): Place => ({
    ...usual,
    kept: [],
    ...(usual.role === 'leads' && { stance: [say('stage.standalone')] }),
  }),
);
const asReadOnly = oncePer((usual: Place): Place => ({ ...usual, stance: [say('stance.readOnly')] }));

export function place(process: Process<Service>, world: World<Service>): Place {
  if (process.kind !== 'client') {
    const usual = namingNewest(ensemblePlace(process as unknown as Process<ZooKeeper>, serversIn(world)));
    if (isStandalone(world.setup.config)) return withoutEpoch(usual);
    return isReadOnly(process) ? asReadOnly(usual) : usual;
  }
  const isOver = hasLost(world, process);
  return cached(process, [isOver], () => ({
    ...plainPlace,
    group: 'clients',
    kept: null,
    isDiskless: true,
    life: lifeOf(process),
    ...standing(process, world, isOver),
  }));
}

export function isReadOnly(process: Process<Service>): boolean {
  const server = serverOf(process);
  return server !== null && servingOf(server).mode === 'readOnly';
}

function standing(process: Process<Service>, world: World<Service>, isOver: boolean): Partial<Place> {
  const client = clientOf(process);
  if (client === null || !isRunning(process)) return {};
  const { program, server, state } = client;
  const called = isConnected(client)
    ? say(client.options.role === 'store' ? 'called.store' : 'called.on', {
        server: nameIn(world, server ?? process.id),
      })
    : say(`called.${state}`);
  const shows = program?.shows && !hasEnded(client) ? shown(program.shows) : null;
  const stance = program?.holds
    ? [
        say(isOver ? 'stance.believes' : `stance.${program.holds.kind}`, {
          kind: program.holds.kind,
          lock: shortPath(program.holds.name),
        }),
      ]
    : shows === null
      ? callbacksOf(client)
      : [say(`stance.shows.${shows.key}`, { ...shows })];
  const role = !program?.holds ? 'plain' : isOver ? 'stale' : 'holds';
  const onLane = stance.find((part): part is Sentence => !isToken(part)) ?? (isConnected(client) ? null : called);
  return { role, called, stance, era: isConnected(client) ? 'none' : 'vacant', ...(onLane && { onLane }) };
}

/** The queue of the EventThread. Its first event is the one whose watcher runs. */
function callbacksOf({ waitingEvents: [running, ...waiting] }: ClientContext): Place['stance'] {
  return running?.path ? [say('stance.callback', { path: shortPath(running.path), count: waiting.length })] : [];
}
