import type { Explainer, Finding, Question, Subject } from '../../../engine/contract/describe';
import type { ProcessId, StepIndex } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../engine/kernel/world';
import { otherwiseIn } from '../../shared/portrait';
import { dueCalls, orderService, type Shop } from '../model/state';
import { portrait } from './portrait';
import { diskOf, obstacleTo, say } from './situation';
import { milestoneClaim } from './story';

export const explainer: Explainer<Shop> = { otherwise: otherwiseIn(portrait), questions, answer };

function questions(_: Trace<Shop>, world: World<Shop>, about: Subject): readonly Question[] {
  if (about.type === 'process' && about.id !== orderService)
    return [
      {
        kind: 'amount',
        about,
        asked: say('question.amount', { name: nameIn(world, about.id), free: diskOf(world, about.id).free }),
      },
    ];
  const { orders, calls } = diskOf(world, orderService);
  if (orders.length === 0 || (about.type !== 'process' && about.type !== 'whole')) return [];
  const kind = calls.length > 0 ? 'open' : 'ended';
  return [{ kind, about, asked: say(`question.${kind}`) }];
}

function answer(trace: Trace<Shop>, world: World<Shop>, { kind, about }: Question): readonly Finding[] {
  if (kind === 'amount' && about.type === 'process') return whyAmount(trace, world, about.id);
  return kind === 'open' ? whyOpen(world) : whyEnded(trace, world);
}

const finding = (sentence: Sentence, step: StepIndex | null = null): Finding => ({
  sentence,
  holds: null,
  count: null,
  step,
});

/** The milestones up to this world, without those that change nothing. */
const commitsUntil = (trace: Trace<Shop>, { now }: World<Shop>) =>
  toArray(trace.milestones).filter(
    ({ at, milestone }) => at <= now && !['seen', 'rejected', 'retried', 'repeated', 'late'].includes(milestone),
  );

function whyAmount(trace: Trace<Shop>, world: World<Shop>, id: ProcessId): readonly Finding[] {
  const commits = commitsUntil(trace, world).filter(({ process }) => process === id);
  return [
    finding(say('finding.amount', { name: nameIn(world, id), free: diskOf(world, id).free })),
    finding(say(commits.length === 0 ? 'finding.untouched' : 'finding.commits')),
    ...commits.slice(-3).map((each) => finding(milestoneClaim(trace, each).says, each.step)),
  ];
}

function whyOpen(world: World<Shop>): readonly Finding[] {
  const due = new Map(dueCalls(diskOf(world, orderService), world.setup.config).map(({ to, call }) => [to, call.type]));
  const stopped = processOf(world, orderService)?.status === 'up' ? [] : [say('finding.noCaller')];
  const missing = [...due].map(([to, call]) =>
    say(`finding.${obstacleTo(world, to) ?? 'awaited'}`, { name: nameIn(world, to), call }),
  );
  return [
    finding(say('finding.open')),
    ...[...stopped, ...missing].map((each) => ({ ...finding(each), holds: false })),
  ];
}

/** The end of the newest order, and the refusal or the decision that has led to it. */
function whyEnded(trace: Trace<Shop>, world: World<Shop>): readonly Finding[] {
  const commits = commitsUntil(trace, world);
  const end = commits.findLast(({ process }) => process === orderService);
  if (end === undefined) return [];
  const cause = commits.find(
    ({ milestone, facts }) =>
      facts.order === end.facts.order && ['refused', 'cancelling', 'confirming'].includes(milestone),
  );
  return [end, ...(cause === undefined ? [] : [cause])].flatMap((each) => {
    const { says, because } = milestoneClaim(trace, each);
    return [finding(says, each.step), ...(because === null ? [] : [finding(because)])];
  });
}
