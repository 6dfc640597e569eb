import type { StepAccount } from '../../../../engine/kernel/annotator';
import type { Portrait, Sentence } from '../../../../engine/kernel/describe';
import { nameIn } from '../../../../engine/kernel/world';
import type { Switch } from '../../model/rules';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { reasonsFor, why } from './reasons';
import { arrivalIn, logChangeIn, outcomeOf, outcomesOf, type ServerStep, statesAround } from './server-step';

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

/** What a server does in a step, and the values that have decided it. The user's own rule has no reasons that we know. */
export function accountOf(context: ServerStep, { narrate }: Pick<Portrait<ZooKeeper>, 'narrate'>): StepAccount | null {
  const { trace, step } = context;
  if (trace.setup.code) return null;
  const ruleOff = (name: string): string | undefined =>
    trace.setup.rulesOff.find((rule) => rule === assumedRules[name]);
  const effects = step.effects.filter((effect) => {
    const name = outcomeOf(effect)?.name ?? '';
    return !repeated.has(name) && ruleOff(name) === undefined;
  });
  return {
    what: [...logSentences(context), ...narrate(trace, { ...step, effects }, 'cause-first').slice(1)],
    why: outcomesOf(step).flatMap((outcome) => {
      const rule = ruleOff(outcome.name);
      return rule === undefined ? reasonsFor(context, outcome) : [why('ruleOff', { rule })];
    }),
  };
}

/** What a learner does with a proposal, a commit or TRUNC. */
function logSentences(context: ServerStep): readonly Sentence[] {
  const name = nameIn(context.trace, context.process);
  const does = (key: string, zxid: string): readonly Sentence[] => [
    { id: `zookeeper.does.${key}`, values: { name, zxid } },
  ];
  const change = logChangeIn(context);
  if (change !== null) return does(change.kind, change.zxid);
  const message = arrivalIn(context.step)?.message;
  if (message?.type !== 'PROPOSAL') return [];
  const zxid = shortZxid(message.zxid);
  if (context.step.effects.some(({ type }) => type === 'persist')) return does('logs', zxid);
  const role = statesAround(context)?.[1].role;
  return role?.type === 'learner' && role.unlogged.at(-1)?.zxid === message.zxid ? does('collects', zxid) : [];
}
