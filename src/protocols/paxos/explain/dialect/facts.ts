import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { invariantFacts, requestFacts } from '../../../shared/facts';
import type { Paxos } from '../../model/state';
import { chosenIn, contextOf, hasRole, type Member, phaseOf, stableOf } from '../group';
import { writeRequest } from './request-words';

type Data = Readonly<Record<string, unknown>>;

/** The state at the end of a run. The schema is public/schema/paxos-facts-1.json. */
export function facts(trace: Trace<Paxos>): Data {
  const { world } = trace.head;
  const chosen = chosenIn(trace);
  return {
    ...{ format: 'ensemble-paxos-facts', version: 1, protocol: trace.setup.protocol, seed: trace.setup.seed },
    ...{ timeUs: world.now, steps: trace.steps.length },
    chosen: chosen === null ? null : { ballot: chosen.ballot, value: chosen.value, step: chosen.step },
    processes: world.processes.map((member) => memberFacts(trace, member)),
    requests: Array.from(slice(world.requests), (each) => requestFacts(each, writeRequest(each.request))),
    invariants: invariantFacts(trace),
  };
}

function memberFacts(trace: Trace<Paxos>, member: Member): Data {
  const { promised, accepted } = stableOf(member);
  const context = contextOf(member);
  return {
    ...{ name: nameIn(trace, member.id), status: member.status === 'dead' ? 'down' : member.status, kind: member.kind },
    ...(hasRole(member, 'acceptor') ? { promised, accepted } : {}),
    ...(hasRole(member, 'proposer')
      ? { ballot: context?.proposer.ballot ?? null, phase: phaseOf(member, 'proposer') }
      : {}),
    ...(hasRole(member, 'learner') ? { learned: context?.learned ?? null } : {}),
  };
}
