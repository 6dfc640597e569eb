import { mapEntries } from '../../../../engine/kernel/persistent-map';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { invariantFacts, requestFacts } from '../../../shared/facts';
import { membersIn } from '../../model/log';
import type { Raft } from '../../model/state';
import { clientName, type StateMachine } from '../../model/state-machine';
import { contextOf, leaderOf, type Server, stableOf, stateOf } from '../cluster';
import { writeRequest } from './request-words';

type Data = Readonly<Record<string, unknown>>;

/** The state at the end of a run. The schema is public/schema/raft-facts-1.json. */
export function facts(trace: Trace<Raft>): Data {
  const { world } = trace.head;
  const leader = leaderOf(world);
  return {
    ...{ format: 'ensemble-raft-facts', version: 1, protocol: 'raft', seed: trace.setup.seed },
    ...{ timeUs: world.now, steps: trace.steps.length, leader: leader === null ? null : nameIn(trace, leader) },
    servers: world.processes.map((server) => serverFacts(trace, server)),
    requests: Array.from(slice(world.requests), (each) => requestFacts(each, writeRequest(each.request))),
    invariants: invariantFacts(trace),
  };
}

function serverFacts(trace: Trace<Raft>, server: Server): Data {
  const { term, votedFor, log } = stableOf(server);
  const { voters, outgoing, learners } = membersIn(log);
  const names = (ids: typeof voters): readonly string[] => ids.map((id) => nameIn(trace, id));
  const context = contextOf(server);
  const commitIndex = context?.commitIndex ?? null;
  return {
    ...{ name: nameIn(trace, server.id), status: server.status === 'dead' ? 'down' : server.status },
    ...{ role: stateOf(server), term, votedFor: votedFor === null ? null : nameIn(trace, votedFor) },
    log: Array.from(slice(log.entries), (entry) => entry.term),
    snapshot: log.base.index === 0 ? null : log.base,
    // A server applies an entry in the same step in which it learns that the entry is committed.
    ...{ commitIndex, lastApplied: commitIndex },
    sessions: context === null ? null : sessionFacts(context.machine),
    config: { voters: names(voters), outgoing: names(outgoing), learners: names(learners) },
  };
}

const sessionFacts = ({ sessions }: StateMachine): readonly Data[] =>
  Array.from(mapEntries(sessions.open), ([client, { number, value }]) => ({
    client: clientName(Number(client)),
    number,
    value,
  }));
