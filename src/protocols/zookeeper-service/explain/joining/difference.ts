import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { leaderKnownTo, logOf, placeOf } from '../../../zookeeper/explain/ensemble';
import type { Transaction } from '../../../zookeeper/model/messages';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import type { Service } from '../../model/state';
import { say } from '../story/say';
import { serversOf } from './plan';

const aspects = ['role', 'epoch', 'log', 'cuts'] as const;
type Standing = Readonly<Record<(typeof aspects)[number], unknown>>;

/** A replay leaves out the acts that are not possible, and says nothing. This finds out whether it still has the user's cluster. */
export function difference(old: Trace<ZooKeeper> | Trace<Service>, replayed: Trace<Service>): Sentence | null {
  const [before, after] = [serversOf(old.head.world), serversOf(replayed.head.world)];
  if (old.interventions.length !== replayed.interventions.length)
    return say(before.processes.some(({ disk }) => disk.voters !== null) ? 'join.voters' : 'join.acts');
  const [then, now] = [standingsIn(before), standingsIn(after)];
  for (const [i, { id }] of before.processes.entries()) {
    const what = aspects.find((each) => JSON.stringify(then[i]?.[each]) !== JSON.stringify(now[i]?.[each]));
    if (what !== undefined) return say('join.differs', { name: nameIn(before, id), what });
  }
  return null;
}

const standingsIn = ({ processes, links }: World<ZooKeeper>): readonly Standing[] =>
  processes.map((server, i) => ({
    role: [server.status, placeOf(server)?.state, leaderKnownTo(server)],
    epoch: [server.disk.stable.acceptedEpoch, server.disk.stable.currentEpoch],
    log: toArray(logOf(server)).map(contentOf),
    cuts: processes.map((_, j) => links[i]?.[j]?.cut),
  }));

const contentOf = ({ zxid, body }: Transaction): readonly unknown[] => [
  zxid,
  body.type,
  'path' in body ? body.path : null,
  'data' in body ? body.data : null,
];
