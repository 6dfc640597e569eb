import type { Explainer, Finding } from '../../../../kernel/describe';
import type { Facts } from '../../../../kernel/protocol';
import { nameIn, type World } from '../../../../kernel/world';
import { brief } from '../../../shared/answer';
import type { MultiPaxos } from '../../model/multi/state';
import { countedAt, countedIn, explainerOf } from '../explainer';
import { leaderOf, reachesQuorum, stateOf } from './cluster';
import { portrait } from './portrait';
import { story } from './story';

const plain = explainerOf<MultiPaxos>({
  ...{ portrait, reasons: countedIn(story.tallies) },
  waits: (server) => (stateOf(server) === 'preparing' ? { kind: 'preparing', question: 'notLeading' } : null),
});

/** Also answers why nobody leads. */
export const explainer: Explainer<MultiPaxos> = {
  ...plain,
  questions: (trace, world, about) =>
    about.type !== 'whole'
      ? plain.questions(trace, world, about)
      : whyNoLeader(world).length === 0
        ? []
        : [{ kind: 'noLeader', about, asked: { id: 'paxos.question.noLeader', values: {} } }],
  answer: (trace, world, question) =>
    question.kind === 'noLeader' ? brief(whyNoLeader(world)) : plain.answer(trace, world, question),
};

const finding = (id: string, values: Facts = {}): Finding => ({
  ...{ sentence: { id: `paxos.answer.${id}`, values }, holds: false, count: null, step: null },
});

/** Empty if somebody leads. An old leader that reaches too few servers only thinks that it leads. */
function whyNoLeader(world: World<MultiPaxos>): readonly Finding[] {
  const leader = leaderOf(world);
  if (reachesQuorum(world, leader)) return [];
  const asking = story.tallies(world).filter(({ slot }) => slot === null);
  if (asking.length > 0) return [finding('needsPromises'), ...asking.flatMap((tally) => countedAt(tally, world))];
  if (leader === null) return [finding('nobodyAsks'), finding('needsPromises')];
  return [finding('cutOff', { name: nameIn(world, leader) }), finding('cutOff.because')];
}
