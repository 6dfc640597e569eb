import type { Explainer, Finding } from '../../../../engine/contract/describe';
import type { Facts } from '../../../../engine/kernel/protocol';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { brief } from '../../../shared/answer';
import type { MultiPaxos } from '../../model/multi/state';
import { countedAt, countedIn, explainerOf } from '../explainer';
import { findingOf } from '../story/parts';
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
      : reachesQuorum(world, leaderOf(world))
        ? []
        : [
            {
              kind: 'noLeader',
              about,
              asked: { id: 'paxos.question.noLeader', values: { kind: leaderOf(world) ?? 'none' } },
            },
          ],
  answer: (trace, world, question) =>
    question.kind === 'noLeader' ? brief(whyNoLeader(world)) : plain.answer(trace, world, question),
};

const finding = (id: string, values: Facts = {}): Finding => findingOf({ id: `paxos.${id}`, values }, false);

/** If too few servers can answer a leader, its values can still be chosen: a cut may stop only the answers. */
function whyNoLeader(world: World<MultiPaxos>): readonly Finding[] {
  const leader = leaderOf(world);
  if (reachesQuorum(world, leader)) return [];
  const asking = story.tallies(world).flatMap((tally) => (tally.slot === null ? countedAt(tally, world) : []));
  const needs = finding('answer.needsPromises');
  if (asking.length > 0) return [needs, ...asking];
  if (leader === null) return [finding('answer.nobodyAsks'), needs];
  return [finding('answer.cutOff', { name: nameIn(world, leader) }), finding('story.because.cutOff')];
}
