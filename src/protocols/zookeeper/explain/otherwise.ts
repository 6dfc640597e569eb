import type { Explainer } from '../../../engine/contract/describe';
import type { Facts } from '../../../engine/kernel/protocol';
import { actorOf } from '../../../engine/kernel/run';
import { nameIn } from '../../../engine/kernel/world';
import type { ZooKeeper } from '../model/state';
import { parseZxid } from '../model/zxid';
import { readable } from './narrate';

/** What would have happened without a rule: the rule's text, with the values that the step compared. */
export const otherwise: Explainer<ZooKeeper>['otherwise'] = (trace, step, rule, facts) => {
  const actor = actorOf(step);
  const name = actor === null ? null : nameIn(trace, actor);
  const values = { ...readable(facts, trace), decidedBy: decidedBy(facts), name };
  return { id: `zookeeper.rule.${rule}.otherwise`, values };
};

/** Which component decided between two votes. Null if the facts contain no votes. */
export function decidedBy(facts: Facts): string | null {
  const { theirPeerEpoch, ownPeerEpoch, theirZxid, ownZxid, theirLeader, ownLeader } = facts;
  if (theirLeader === undefined || ownLeader === undefined) return null;
  if (theirPeerEpoch !== ownPeerEpoch) return 'peerEpoch';
  if (zxidOf(theirZxid) !== zxidOf(ownZxid)) return 'zxid';
  return theirLeader === ownLeader ? 'none' : 'sid';
}

const zxidOf = (text: Facts[string] | undefined): number | null => (typeof text === 'string' ? parseZxid(text) : null);
