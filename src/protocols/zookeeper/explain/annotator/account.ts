import type { StepAccount } from '../../../../engine/contract/annotator';
import type { Portrait } from '../../../../engine/contract/describe';
import type { Facts } from '../../../../engine/kernel/protocol';
import { arrivalIn } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn } from '../../../../engine/kernel/world';
import { type DeedWithFacts, deedsIn, deedTextId } from '../../../shared/narration';
import type { Switch } from '../../model/rules';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { decidedBy } from '../otherwise';
import { reasonsFor, reasonsForUncountedAck, why } from './reasons';
import { logChangeIn, type ServerStep, statesAround } from './server-step';

/** Another sentence of the same step says the same, or the reason does. */
const repeated: ReadonlySet<string> = new Set([
  'electionStarted',
  'votes-final',
  'leader-exists',
  'leader-serves',
  'proposal',
  'commit-quorum',
  'quorum-lost',
  'leader-lost',
  'synced',
  'truncate-divergent',
  'larger-sid-connects',
]);

/** The sentences of these decisions are true only while a safety rule is on. */
const assumedRules: Readonly<Record<string, Switch>> = {
  'truncate-divergent': 'truncate-divergent',
  'sync-on-disk-first': 'sync-on-disk-first',
  'leader-serves': 'new-leader-quorum',
  'epoch-not-newer': 'epoch-promise',
  'ack-counted': 'log-before-ack',
  'commit-quorum': 'majority-commits',
};

/**
 * What a server does in a step, and the values that have decided it. The user's own rule has no reasons that we know.
 * The service passes its own portrait, and leaves out some of its deeds.
 */
export function accountOf(
  context: ServerStep,
  { catalogue, readable }: Portrait<ZooKeeper>,
  deeds: readonly DeedWithFacts[] = deedsIn(context.step),
): StepAccount | null {
  const { trace, process } = context;
  if (trace.setup.code) return null;
  const ruleOff = (name: string): string | undefined =>
    trace.setup.rulesOff.find((rule) => rule === assumedRules[name]);
  const told = deeds
    .filter(({ name }) => !repeated.has(name) && ruleOff(name) === undefined)
    .map((deed): Sentence => {
      const values = { name: nameIn(trace, process), ...readable(deed.facts, trace) };
      const key = specialCase(context, deed);
      return key === null ? { id: deedTextId(catalogue, deed), values } : does(key, values);
    });
  return {
    what: [...logSentences(context), ...told],
    why: deeds
      .flatMap((deed) => {
        const rule = ruleOff(deed.name);
        return rule === undefined ? reasonsFor(context, deed) : [why('ruleOff', { rule })];
      })
      .concat(reasonsForUncountedAck(context)),
  };
}

export const does = (key: string, values: Facts): Sentence => ({ id: `zookeeper.does.${key}`, values });

/** One rule covers several cases. This is the text for a case that the sentence of the rule would hide. */
function specialCase({ process }: ServerStep, { name, facts }: DeedWithFacts): string | null {
  switch (name) {
    case 'vote-better':
      return Number(facts.ownLeader) < 0 ? 'firstVote' : null;
    case 'vote-kept':
      return decidedBy(facts) === 'none' ? 'countsVote' : null;
    case 'settled-ballot':
    case 'leader-silent-about-itself':
      return 'hearsOfLeader';
    case 'round-newer':
      return facts.adopts ? 'joinsAndAdopts' : null;
    case 'epoch-largest-plus-one':
      return facts.fixed ? 'choosesEpoch' : facts.from === process ? 'awaitsFollowers' : null;
    case 'epoch-acked-by-quorum':
    case 'new-leader-acked':
    case 'ack-counted':
      return facts.from === process ? 'countsItself' : null;
    case 'sync-equal':
    case 'sync-truncate-ahead':
    case 'sync-committed-log':
    case 'sync-snapshot':
      return 'learner' in facts ? 'choosesSync' : facts.mode === 'SNAP' ? 'loadsSnapshot' : 'keepsLog';
    default:
      return null;
  }
}

/** What a learner does with a proposal, a commit or TRUNC. */
function logSentences(context: ServerStep): readonly Sentence[] {
  const name = nameIn(context.trace, context.process);
  const change = logChangeIn(context);
  if (change !== null) return [does(change.kind, { name, zxid: change.zxid })];
  const message = arrivalIn(context.step)?.message;
  if (message?.type !== 'PROPOSAL') return [];
  const zxid = shortZxid(message.zxid);
  if (context.step.effects.some(({ type }) => type === 'persist')) return [does('logs', { name, zxid })];
  const role = statesAround(context)?.[1].role;
  return role?.type === 'learner' && role.unlogged.at(-1)?.zxid === message.zxid
    ? [does('collects', { name, zxid })]
    : [];
}
