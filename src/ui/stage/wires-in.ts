import { type Era, isDown, type Place, type Story } from '../../engine/contract/story';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { isRunning, positionOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { paintOf } from './era-colour';

/** Who follows whom, as positions among the processes. */
export interface Wire {
  readonly follower: number;
  readonly leader: number;
  readonly era: Era;
  /** What has broken it: a cut, or the death of one end. */
  readonly fault: 'cut' | 'leader' | 'follower' | null;
}

interface Cluster {
  readonly world: AnyWorld;
  /** The position of the chosen process, or -1. */
  readonly chosen: number;
}

const mostWired = 9;

/** In a large cluster, only the chosen process has wires and heartbeats. */
export const isDrawn = ({ world, chosen }: Cluster, a: number, b: number): boolean =>
  world.processes.length <= mostWired || a === chosen || b === chosen;

/** A broken wire stays for as long as the survivor holds on to it. */
export function wiresIn(cluster: Cluster, story: Story<ProtocolTypes>, places: readonly Place[]): readonly Wire[] {
  const { world } = cluster;
  const leaders = world.processes.map((process, own) => {
    const known = isRunning(process) ? process : process.earlier;
    const id = known && story.follows?.(known, world);
    return id == null ? own : positionOf(world, id);
  });
  return leaders.flatMap((leader, follower): Wire | [] => {
    const [own, other] = [places[follower], places[leader]];
    if (own === undefined || other === undefined || leader === follower || !isDrawn(cluster, follower, leader))
      return [];
    // The server of a client can itself be a follower.
    const isStillLeading = !isDown(other) && (own.isDiskless || leaders[leader] === leader) && other.era !== 'vacant';
    if (isDown(own) && !isStillLeading) return [];
    const isCut = world.links[follower]?.[leader]?.cut || world.links[leader]?.[follower]?.cut;
    const fault = isCut ? 'cut' : isDown(other) ? 'leader' : isDown(own) ? 'follower' : null;
    return { follower, leader, era: paintOf(typeof own.era === 'number' ? own : other), fault };
  });
}
