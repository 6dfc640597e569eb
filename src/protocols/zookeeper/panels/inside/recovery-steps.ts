import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../../../engine/kernel/protocol';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { at, slice } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import type { SyncChoice } from '../../model/synchronization/sync-choice';

/** What the servers themselves have forgotten about their recovery. Both lists are oldest first. */
export interface RecoverySteps {
  /** The last start of each process. */
  readonly boots: readonly Step<ZooKeeper>[];
  /** The last choice of each leader for each learner, in the last epoch that it has established. */
  readonly syncs: readonly SyncStep[];
}

export interface SyncStep {
  readonly step: Step<ZooKeeper>;
  readonly leader: ProcessId | null;
  readonly rule: SyncChoice['because'];
  readonly facts: Facts;
}

const cacheInterval = 128;
const cache = new WeakMap<Step<ZooKeeper>, RecoverySteps>();

/** Up to and including a step. It reads each part of a trace once, and after that at most `cacheInterval` steps. */
export function recoverySteps({ steps }: Trace<ZooKeeper>, index: number): RecoverySteps {
  const cachedAt = (position: number): RecoverySteps | undefined => {
    const step = at(steps, position);
    return step && cache.get(step);
  };
  let known = Math.floor(index / cacheInterval) * cacheInterval;
  while (known >= 0 && cachedAt(known) === undefined) known -= cacheInterval;
  let found = cachedAt(known) ?? { boots: [], syncs: [] };
  for (const step of slice(steps, Math.max(0, known + 1), index + 1)) {
    found = withStep(found, step);
    if (step.index % cacheInterval === 0) cache.set(step, found);
  }
  return found;
}

function withStep({ boots, syncs: earlier }: RecoverySteps, step: Step<ZooKeeper>): RecoverySteps {
  const { occurrence, effects } = step;
  const actor = actorOf(step);
  let syncs = earlier;
  for (const effect of effects) {
    if (effect.type === 'reach' && effect.milestone === 'epochEstablished')
      syncs = syncs.filter(({ leader }) => leader !== actor);
    // A learner names the same rules, but only the leader reports what it has compared.
    if (effect.type !== 'because' || effect.facts.peerLastZxid === undefined) continue;
    const others = syncs.filter(({ leader, facts }) => leader !== actor || facts.learner !== effect.facts.learner);
    syncs = [...others, { step, leader: actor, rule: effect.rule as SyncStep['rule'], facts: effect.facts }];
  }
  const isBoot = occurrence.type === 'boot' || (occurrence.type === 'act' && occurrence.act.type === 'start');
  return { syncs, boots: isBoot ? [...boots.filter((boot) => actorOf(boot) !== actor), step] : boots };
}

const worlds = new WeakMap<object, unknown>();

/** The world after an earlier step that a sheet needs in every frame. It is replayed only once. */
export function worldAfterStep<P extends ProtocolTypes>(trace: Trace<P>, step: Step<P>): World<P> {
  const world = (worlds.get(step) as World<P> | undefined) ?? worldAt(trace, step.index);
  worlds.set(step, world);
  return world;
}
