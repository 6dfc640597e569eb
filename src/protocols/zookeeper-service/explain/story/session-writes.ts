import { lowerBound, toArray } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { logOf } from '../../../zookeeper/explain/ensemble';
import { isSessionWrite } from '../../../zookeeper/explain/story/fate';
import type { Transaction } from '../../../zookeeper/model/messages';
import { parseZxid, shortZxid } from '../../../zookeeper/model/zxid';
import { serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import type { Claim, ClaimKind } from './kinds';
import { fact } from './say';
import { whoAsked } from './txn-words';

const inProgress: readonly ClaimKind[] = ['proposed', 'pending', 'unheard'];
const outcomes: readonly ClaimKind[] = ['committed', 'lost', 'survives'];

/** Says which writes of a claim open or end a session. The user has not asked for them, and would take them for their own. */
export function withSessionWrites(world: World<Service>, claim: Claim): Claim {
  const isOutcome = outcomes.includes(claim.kind);
  const writes = isOutcome || inProgress.includes(claim.kind) ? writesOf(world, claim).filter(isSessionWrite) : [];
  const [first] = writes;
  const client = first && whoAsked(world, first);
  if (!first || !client) return claim;
  const kind = writes.length > 1 ? 'several' : first.body.type;
  const because = fact('because.sessionWrite', { kind, client, zxid: shortZxid(first.zxid), count: writes.length });
  return { ...claim, because: isOutcome ? unusual(because) : because };
}

/** The writes that a claim names by the first of them and their number. */
function writesOf(world: World<Service>, { says: { values } }: Claim): readonly Transaction[] {
  const first = parseZxid(String(values.zxid));
  const count = Number(values.count ?? 1);
  if (first === null) return [];
  const ranges = serversIn(world)
    .processes.map(logOf)
    .map((log) => {
      const from = lowerBound(log, ({ zxid }) => zxid >= first);
      return toArray(log, from, Math.min(log.length, from + count));
    });
  return ranges.find((writes) => writes[0]?.zxid === first && writes.length === count) ?? [];
}
