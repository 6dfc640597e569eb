import type { Claim } from '../../../../engine/contract/story';
import type { Facts } from '../../../../engine/kernel/protocol';
import { rewind, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { tell } from '../../../../engine/story/telling';
import { isQuorum } from '../../../zookeeper/model/quorum-verifier';
import { answering, countedBy, isOpen, serves } from '../../../zookeeper/test/story/truths';
import { story } from '../../explain/story/story';
import { servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import type { Run } from './chaos';
import { kindTruths } from './kind-truths';

/** A run up to the step of a claim, and the world before that step. */
export interface Moment {
  readonly past: Run;
  readonly before: World<Service>;
}

const named = (world: World<Service>, name: unknown) => world.processes.find(({ id }) => nameIn(world, id) === name);
const modeOf = (world: World<Service>, name: unknown): string => {
  const server = serverOf(named(world, name));
  return server === null ? 'none' : servingOf(server).mode;
};
const clientNamed = ({ past }: Moment, name: unknown) => clientOf(named(past.head.world, name));
const hasReached = ({ past }: Moment, name: string, session: unknown): boolean =>
  toArray(past.milestones).some(({ milestone, facts }) => milestone === name && facts.session === session);

/** What becomes of a write that a follower forwards now. */
function wayFrom(world: World<Service>, server: unknown): string {
  const leader = nameIn(world, serverOf(named(world, server)).role.leader);
  if (!serves(world, leader)) return 'leaderGone';
  if (named(world, leader).status !== 'up' || !isOpen(world, server, leader) || !isOpen(world, leader, server))
    return 'leaderAway';
  const { config } = serverOf(named(world, leader));
  return isQuorum(config, answering(countedBy(world, leader), leader)) ? 'forwarded' : 'leaderAlone';
}

/** For some sentences, what must be so when the page says them. */
const truths: Readonly<Record<string, (values: Facts, moment: Moment) => boolean>> = {
  'because.calls'({ way, server }, { past: { head } }) {
    const mode = named(head.world, server)?.status === 'up' ? modeOf(head.world, server) : 'none';
    if (
      ['forwarded', 'leaderGone', 'leaderAway', 'leaderAlone'].includes(String(way)) &&
      way !== wayFrom(head.world, server)
    )
      return false;
    if (['forwarded', 'leader', 'alone'].includes(String(way))) return mode !== 'none' && mode !== 'readOnly';
    return !['read', 'watch', 'lasting'].includes(String(way)) || mode !== 'none';
  },

  'claim.expired': ({ name }, moment) =>
    hasReached(moment, 'sessionExpired', clientOf(named(moment.before, name))?.session),
  'claim.sessionExpired': ({ name }, moment) =>
    named(moment.before, name) !== undefined && clientNamed(moment, name)?.state !== 'Expired',
  'because.disconnected': ({ name, kind }, moment) =>
    kind === 'expired'
      ? ['sessionExpired', 'sessionClosed'].some((end) => hasReached(moment, end, clientNamed(moment, name)?.session))
      : kind !== 'open' ||
        moment.before.processes
          .flatMap((each) => serverOf(each) ?? [])
          .flatMap(({ stable }) => toArray(stable.history))
          .some(({ body }) => body.type === 'createSession' && body.session === clientNamed(moment, name)?.session),
  'because.unknown': ({ name, call }, { before }) =>
    call !== 'setData' || (clientOf(named(before, name))?.pending.length ?? 0) > 0,
  'claim.alike': ({ key, count }, { past }) =>
    clientsIn(past.head.world).filter((each) => clientOf(each)?.program?.shows?.key === key).length >= Number(count),
};

/** The sentences of a new claim that are false. */
export function falseIn({ kind, says, because }: Claim, moment: Moment): readonly Sentence[] {
  const isTrue = kindTruths[kind as keyof typeof kindTruths]?.(says.values, moment) ?? true;
  const others = [says, because ?? []]
    .flat()
    .filter(({ id, values }) => truths[id.replace('zookeeper.service.', '')]?.(values, moment) === false);
  return isTrue ? others : [says, ...others];
}

/** The sentences that the page says about a run, and that are false when it begins to. */
export const falseScenes = (trace: Run): readonly Sentence[] =>
  toArray(tell(trace, story).scenes).flatMap(({ step, claim }) =>
    claim.step === step ? falseIn(claim, { past: rewind(trace, step), before: worldAt(trace, step - 1) }) : [],
  );
