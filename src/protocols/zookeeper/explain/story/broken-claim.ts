import type { Claim, Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { newlyBroken, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { provedIf } from '../../../shared/proved';
import { about, alarm, claim } from '../../../shared/story';
import type { ZooKeeper } from '../../model/state';
import { parseZxid, shortZxid } from '../../model/zxid';
import { allowsTwoQuorums } from '../voter-lists';
import { keepsWrite } from './kept-write';
import { fact, say } from './say';
import { ruleOff } from './write-claims';

type Broken = ReturnType<typeof newlyBroken>[number];

/** Why an invariant could break: the lists of voters differ, a rule is off, or ZooKeeper itself has a bug. */
function causeOf(past: Past<ZooKeeper>, { step }: Broken): Sentence | null {
  if (allowsTwoQuorums(worldAt(past, step))) return fact('because.listsDiffer');
  return ruleOff(past.setup.rulesOff) ?? (toArray(past.steps).some(keepsWrite) ? knownBug : null);
}

const knownBug: Sentence = { id: 'zookeeper.rule.kept-after-truncation', values: {} };

/** The sentences of these invariants tell what has happened, and not how a server stands. */
const aboutPast = [
  'one-leader-at-a-time',
  'one-leader-per-epoch',
  'leader-completeness',
  'committed-log-durability',
  'nothing-impossible',
];

const told = new WeakMap<Broken, Claim<'broken'>>();

/** The first broken invariant, with the two facts that contradict each other. But a lost write matters more. */
export function brokenClaim(past: Past<ZooKeeper>): Claim<'broken'> | null {
  const all = newlyBroken(past);
  const broken = all.find(({ invariant }) => invariant === 'leader-completeness') ?? all[0];
  if (broken === undefined) return null;
  const found = told.get(broken) ?? tell(past, broken);
  told.set(broken, found);
  return found;
}

function tell(past: Past<ZooKeeper>, broken: Broken): Claim<'broken'> {
  const { invariant, facts } = broken;
  const ids = ['sid', 'leader', 'other'].flatMap((key) =>
    typeof facts[key] === 'number' ? [facts[key] as ProcessId] : [],
  );
  const values = Object.entries(facts).map(([key, value]) => {
    if (key === 'epoch' || key === 'position') return [key, value];
    if (typeof value === 'number') return [key, nameIn(past, value)];
    const zxid = typeof value === 'string' ? parseZxid(value) : null;
    return [key, zxid === null ? value : shortZxid(zxid)];
  });
  const text = provedIf(invariant === 'leader-completeness', say(`broken.${invariant}`, Object.fromEntries(values)));
  const says = { ...text, isLasting: aboutPast.includes(invariant) };
  return claim('broken', says, alarm, {
    // There, a follower shows the fault, but the sentence is about its leader.
    actor: invariant === 'primary-integrity' ? (facts.leader as ProcessId) : (ids[0] ?? null),
    ...{ because: causeOf(past, broken) ?? say('because.broken', { invariant }), tone: 'broken' },
    about: about(...ids),
  });
}
