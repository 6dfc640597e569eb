import type { Goal } from '../../engine/contract/model';
import { processId } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { toArray } from '../../engine/kernel/vector';
import { type ClientRequest, isRunning, nameIn, type World } from '../../engine/kernel/world';

/** What the goals need to know about a protocol with a leader and a log. */
export interface Replicated<P extends ProtocolTypes> {
  leads(state: P['state']): boolean;
  /** The word of the scenario language for a process that leads. */
  readonly leading: string;
  /** The invariants against two leaders of one epoch, and against a leader without a committed write. */
  readonly oneLeader: readonly string[];
  readonly completeLog: readonly string[];
  isWrite(request: P['request']): boolean;
  succeeded(result: P['result']): boolean;
  /** Whether a read has not found the only write of the run. */
  missed(result: P['result']): boolean;
  /** What a scenario can expect of such a read. */
  readonly missing: string;
}

type Answered<P extends ProtocolTypes> = ClientRequest<P> & {
  readonly outcome: Extract<ClientRequest<P>['outcome'], { readonly type: 'answered' }>;
};

/** The tests of the four questions that every such protocol has. Its model adds where to look. */
export function goalsOf<P extends ProtocolTypes>(protocol: Replicated<P>) {
  const leadersIn = ({ processes }: World<P>) =>
    processes.filter((each) => isRunning(each) && protocol.leads(each.state));
  const answeredIn = ({ requests }: World<P>) =>
    toArray(requests).filter((each): each is Answered<P> => each.outcome?.type === 'answered');
  const confirmedIn = (world: World<P>) =>
    answeredIn(world).find(({ request, outcome }) => protocol.isWrite(request) && protocol.succeeded(outcome.result));
  const staleIn = (world: World<P>) => {
    const confirmed = confirmedIn(world)?.outcome.at ?? Number.POSITIVE_INFINITY;
    return answeredIn(world).find(
      ({ at, request, outcome }) => at > confirmed && !protocol.isWrite(request) && protocol.missed(outcome.result),
    );
  };
  const hasAny = (broken: readonly string[], invariants: readonly string[]): boolean =>
    invariants.some((id) => broken.includes(id));
  return {
    twoInAnEpoch: {
      id: 'two-leaders-one-epoch',
      hasArgument: true,
      isReached: (_, broken) => hasAny(broken, protocol.oneLeader),
    },
    twoLead: {
      id: 'two-lead',
      isReached: (world) => leadersIn(world).length > 1,
      expectations: (world) => leadersIn(world).map(({ id }) => `${nameIn(world, id)} ${protocol.leading}`),
    },
    staleRead: {
      id: 'stale-read',
      hasOwnRequests: true,
      isReached: (world) => staleIn(world) !== undefined,
      expectations(world) {
        const stale = staleIn(world);
        return stale === undefined ? [] : [`request ${stale.id + 1} ${protocol.missing}`];
      },
    },
    lostWrite: {
      id: 'lost-write',
      confirmedIn,
      hasArgument: true,
      isReached: (world, broken) => hasAny(broken, protocol.completeLog) && confirmedIn(world) !== undefined,
    },
  } satisfies Record<string, Goal<P>>;
}

/** Cuts a process off, in the opening of a search. */
export const isolate = (id: number) => ({ type: 'partition', groups: [[processId(id)]] }) as const;
