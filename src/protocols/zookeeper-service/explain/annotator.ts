import type { Annotator, LaneMark, StepAccount, StepContext } from '../../../engine/contract/annotator';
import type { Portrait } from '../../../engine/contract/describe';
import type { Facts } from '../../../engine/kernel/protocol';
import { arrivalIn } from '../../../engine/kernel/run';
import type { Sentence } from '../../../engine/kernel/sentence';
import { nameIn, processOf } from '../../../engine/kernel/world';
import { type DeedWithFacts, deedsIn } from '../../shared/narration';
import { accountOf, does } from '../../zookeeper/explain/annotator/account';
import { type MarkKinds, mark, marks } from '../../zookeeper/explain/annotator/marks';
import { why } from '../../zookeeper/explain/annotator/reasons';
import { reception } from '../../zookeeper/explain/annotator/reception';
import type { ServerStep } from '../../zookeeper/explain/annotator/server-step';
import type { ZooKeeper } from '../../zookeeper/model/state';
import type { Service } from '../model/state';
import { giveaways } from './giveaways';
import { hasLost, ownerOf, placeOfSession, withoutZeros } from './overview';
import { portrait } from './portrait';
import { recipeIn, say, shown } from './story/say';

type ServiceStep = StepContext<Service>;

/** Annotates the servers as without clients, and adds sessions, watches and locks. */
export const annotator: Annotator<Service> = {
  marks: (context) => [
    ...marks(asServer(context)),
    ...deedsIn(context.step).flatMap((deed) => markOf(context, deed) ?? []),
  ],
  reception: (context) => reception(asServer(context)),
  account,
  giveaways,
  sharedLane: { name: 'ZK', isServer: (kind) => kind !== 'client', suits: ({ words }) => words[0] === 'recipe' },
};

/** ZooKeeper's annotator reads a state only for its own messages and rules, and no client has those. */
const asServer = (context: ServiceStep): ServerStep => context as unknown as ServerStep;

const kinds: MarkKinds = {
  sessionExpired: 'timeout',
  sessionClosed: 'decision',
  clientRefused: 'decision',
  watchFired: 'note',
  znodeReaped: 'note',
  readOnly: 'role',
  reconfigured: 'decision',
  'server-silent': 'timeout',
  'packet-too-large': 'decision',
  disconnected: 'role',
  expired: 'role',
  missed: 'note',
  holds: 'decision',
  released: 'decision',
};

function markOf(context: ServiceStep, { name, facts }: DeedWithFacts): LaneMark | null {
  if (name === 'shows') {
    const { key, value } = shown({ key: String(facts.key), value: String(facts.value) });
    return { ...say(`stance.shows.${key}`, { value }), name, kind: key === 'waits' ? 'waiting' : 'note' };
  }
  const kind = kinds[name];
  return kind === undefined ? null : mark(kind, name, valuesOf(context, facts));
}

/** Readers know a session by its client. */
function valuesOf(context: ServiceStep, facts: Facts): Facts {
  const values = portrait.readable(facts, context.trace);
  if (typeof facts.session !== 'string') return values;
  const paths = Array.isArray(facts.paths) ? facts.paths.map(withoutZeros) : [];
  const world = context.before();
  const owner = ownerOf(world, facts.session);
  const client = world.processes.find(({ id }) => nameIn(world, id) === owner);
  return {
    ...values,
    owner,
    which: placeOfSession(client, facts.session),
    paths: paths.join(', '),
    count: paths.length,
  };
}

/** Another sentence of the same step says the same, or the reason does. */
const repeated: ReadonlySet<string> = new Set(['session-silent', 'clientRefused', 'timeout-negotiated']);

function account(context: ServiceStep): StepAccount | null {
  const deeds = deedsIn(context.step);
  const wait = deeds.find(({ name, facts }) => name === 'shows' && facts.key === 'waits');
  if (wait !== undefined) return accountOfWait(context, wait.facts);
  const ends = deeds.filter(({ name }) => name === 'sessionExpired' || name === 'sessionClosed');
  const isReply = arrivalIn(context.step)?.message.type === 'REPLY';
  const others = deeds.filter(
    (deed) => !repeated.has(deed.name) && !ends.includes(deed) && !(isReply && deed.name === 'replied'),
  );
  const told = accountOf(asServer(context), portrait as unknown as Portrait<ZooKeeper>, others);
  if (told === null) return null;
  const ended = ends.map(({ name, facts }) => does(name, valuesOf(context, facts)));
  const reasons = [...deeds.flatMap((deed) => reasonFor(context, deed) ?? []), ...told.why];
  return ends[0]?.name === 'sessionExpired'
    ? { what: [...ended, ...told.what], why: reasons, tellsEvent: true }
    : { what: [...told.what, ...ended], why: reasons };
}

function accountOfWait(context: ServiceStep, facts: Facts): StepAccount {
  const values = {
    name: nameIn(context.trace, context.process),
    value: withoutZeros(String(facts.value)),
    recipe: recipeIn(context.after(), String(facts.recipe)),
  };
  return { what: [say('claim.shows.waits', values)], why: [say('because.shows.waits', values)] };
}

function reasonFor(context: ServiceStep, { name, facts }: DeedWithFacts): Sentence | null {
  if (context.trace.setup.rulesOff.includes(name)) return why('ruleOff', { rule: name });
  switch (name) {
    case 'session-silent':
    case 'refuses-newer-client':
    case 'watchFired':
      return why(name, valuesOf(context, facts));
    case 'holds': {
      const world = context.after();
      const client = processOf(world, context.process);
      if (client && hasLost(world, client)) return say('because.holdsTooLate');
      return say('because.holds', { ...facts, recipe: recipeIn(world, String(facts.recipe)) });
    }
    case 'timeout-negotiated':
      return facts.asked === facts.timeout ? null : ruleText(name);
    case 'reads-wait-for-writes':
    case 'only-owner-writes':
    case 'close-deletes-ephemerals':
    case 'closing-session-refuses':
    case 'watches-set-again':
    case 'watch-missed-change':
    case 'reconfig-needs-both':
    case 'session-upgraded':
    case 'packet-too-large':
    case 'call-forwarded':
    case 'sync-waits':
    case 'server-silent':
    case 'outcome-unknown':
      return ruleText(name);
    default:
      return null;
  }
}

const ruleText = (rule: string): Sentence => ({ id: `zookeeper.rule.${rule}`, values: {} });
