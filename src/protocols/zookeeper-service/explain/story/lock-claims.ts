import { mapEntries } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { findNode } from '../../../zookeeper/model/data/data-tree';
import { clientOf, clientsIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { clipped, hasLost, ownerOf, sessionOf, shortPath, tellerIn } from '../overview';
import { clientIn, type Event, told, toldFact } from './event';
import type { Claim } from './kinds';
import { fact, recipeIn, say } from './say';

/** The actor has deleted its node of a lock. If the next node has no client, nothing happens for a long time. */
export function blockedLineClaim(event: Event): Claim | null {
  const { world } = event;
  const { options, program } = clientIn(event) ?? {};
  const tree = tellerIn(world)?.tree;
  if (!program || recipeIn(world, program.name) !== 'lock' || tree === undefined) return null;
  const lock = `${options?.chroot}${program.variables.path}`;
  const line = [...mapEntries(findNode(tree, lock)?.children ?? null)];
  const [[name, node] = []] = line.sort(([a], [b]) => Number(a.slice(-10)) - Number(b.slice(-10)));
  const session = node?.ephemeralOwner;
  if (!session || clientsIn(world).some((each) => clientOf(each)?.session === session)) return null;
  const values = { path: shortPath(`${lock}/${name}`), other: clipped(ownerOf(world, session), 8) };
  return told(event, 'blockedLine', values, { isKey: true });
}

/** The actor has deleted its node of a lock. Null if another client has a node there, or waits. */
export function freeLockClaim(event: Event): Claim | null {
  const { world } = event;
  const { options, program } = clientIn(event) ?? {};
  const tree = tellerIn(world)?.tree;
  if (!program || !recipeIn(world, program.name).endsWith('lock') || tree === undefined) return null;
  const lock = findNode(tree, `${options?.chroot}${program.variables.path}`);
  const isWanted = clientsIn(world).some((each) => clientOf(each)?.program?.shows?.key === 'waits');
  return !lock || isWanted || [...mapEntries(lock.children)].length > 0 ? null : toldFact(event, 'lockFree', {});
}

/** A user has deleted a path. Null if no holder has lost its node there. */
export function robbedHolder({ world }: Event, path: string): Sentence | null {
  const robbed = clientsIn(world).find((each) => {
    const { options, program } = clientOf(each) ?? {};
    const [deleted, held] = [`${path}/`, `${options?.chroot}${program?.holds?.name}/`];
    const isThere = program?.holds && (deleted.startsWith(held) || held.startsWith(deleted));
    return isThere && sessionOf(world, each).state === 'open' && hasLost(world, each);
  });
  return robbed === undefined ? null : fact('because.robbed', { other: nameIn(world, robbed.id) });
}

/** Of the holders of one lock, one has lost its node although its session is open. */
export function unawareHolder(world: World<Service>, { holders }: Facts): Sentence | null {
  const robbed = clientsIn(world).find(
    (each) => Array.isArray(holders) && holders.includes(each.id) && hasLost(world, each),
  );
  return robbed === undefined ? null : say('because.unaware', { other: nameIn(world, robbed.id) });
}
