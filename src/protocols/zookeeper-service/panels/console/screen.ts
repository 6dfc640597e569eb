import type { ProtocolEntry } from '../../../../engine/contract/entry';
import type { Shell } from '../../../../engine/contract/shell';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { processOf } from '../../../../engine/kernel/world';
import type { AnyTrace } from '../../../../engine/runs/any-trace';
import { joinedClients } from '../../../../engine/runs/joined-clients';
import { withFaults } from '../../../../engine/runs/shell-faults';
import { noMemory, shownOf } from '../../../../engine/runs/shell-line';
import { instantOf, lastStep } from '../../../../engine/runs/timeline';
import type { TerminalScreen, TerminalState } from '../../../../ui/panels/terminal';
import { stateNames } from '../../explain/dialect/facts';
import { promptWith, shell as zkCli } from '../../explain/shell';
import { isConnected } from '../../model/client/state';
import { clientOf } from '../../model/servers-only';
import { serviceTrace } from '../service-run';

/** The player does not know the types of the protocol. */
export const shell = zkCli as unknown as Shell<ProtocolTypes>;

/** Until the user has chosen a client, the console belongs to the first that can answer. */
export function screenOf(trace: AnyTrace, entry: ProtocolEntry, state: TerminalState): TerminalScreen | null {
  const users = usersIn(trace);
  const ids = [...users.keys()];
  const user = ids.find((id) => id === state.user) ?? ids.find((id) => users.get(id) !== null) ?? ids[0];
  if (user === undefined) return null;
  const { prompt: lastHeard, printed } = shell.screen(trace, user);
  const prompt = promptWith(lastHeard, stateOf(trace, user));
  const ofRun = withFaults(shownOf(printed, state.memory ?? noMemory), trace, entry, user);
  const own = state.own.filter(
    ({ step, at, process }) => users.has(process) && step <= lastStep(trace) && instantOf(trace, step) === at,
  );
  const history =
    state.memory?.history ??
    printed.flatMap((each) => (each.process === user && each.prompt !== null ? each.text : []));
  return { users, user, prompt, history, printed: [...ofRun, ...own].sort((a, b) => a.step - b.step) };
}

/** The shell knows a state only from events, and neither a crash nor a restart has one. */
function stateOf(trace: AnyTrace, user: ProcessId): string {
  const world = serviceTrace(trace)?.head.world;
  const client = world && clientOf(processOf(world, user));
  return client ? stateNames[client.state] : 'NOT_CONNECTED';
}

function usersIn(trace: AnyTrace): TerminalScreen['users'] {
  const world = serviceTrace(trace)?.head.world;
  return new Map<ProcessId, ProcessId | null>(
    (world ? joinedClients(world) : []).map((process) => {
      const client = process.status === 'up' ? clientOf(process) : null;
      return [process.id, client !== null && isConnected(client) ? client.server : null];
    }),
  );
}
