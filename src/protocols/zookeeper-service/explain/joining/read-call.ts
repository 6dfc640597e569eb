import { expectedSentence } from '../../../../engine/contract/dialect';
import type { TypedCall } from '../../../../engine/contract/joining';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { meant } from '../../../shared/words';
import { hasEnded } from '../../model/client/state';
import { clientOf, clientsIn } from '../../model/servers-only';
import { verbNames } from '../../model/shell/commands';
import { readCliLine } from '../console/cli-line';
import { readRequest, writeRequest } from '../dialect/request-words';
import { isServed } from '../overview';
import { type EitherWorld, isService } from './plan';

/** Reads a line of zkCli. Null for any other line, and for one that the named server takes without a session. */
export function readCall(line: string, world: EitherWorld, server: ProcessId | null): TypedCall | null {
  const { words } = readCliLine(line);
  if (meant(verbNames, words[0]) === undefined) return null;
  if (server !== null && isService(world) && !words.includes('-e') && !words.includes('-w')) return null;
  const read = readRequest(words);
  if (!read.ok) return { ok: false, found: words[read.word] ?? '', expected: expectedSentence(read.expected) };
  return { ok: true, request: writeRequest(read.value), client: callerIn(world, server) };
}

function callerIn(world: EitherWorld, server: ProcessId | null): ProcessId | null {
  if (!isService(world)) return null;
  const able = clientsIn(world).filter((each) => {
    const client = each.status === 'up' ? clientOf(each) : null;
    // As in zkCli, a closed session stays closed until `connect`.
    return client !== null && (server === null || (!hasEnded(client) && (client.server ?? client.hosts[0]) === server));
  });
  return (able.find((each) => isServed(world, each)) ?? able[0])?.id ?? null;
}
