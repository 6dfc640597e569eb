import { type Finding, type Report, type Topic, unanswered } from '../../../../engine/contract/answers';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { zxidTexts } from '../left-out-zxids';
import { type Chance, chancesOf, lookingIn } from './chances';
import { say } from './say';
import { type ServersIn, showElection } from './show-election';
import { type Sync, syncsAfter } from './syncs';

export function ask<P extends ProtocolTypes>(whole: World<P>, serversIn: ServersIn<P>): Report<P> {
  const world = serversIn(whole);
  const servers = lookingIn(world);
  const obstacle = world.setup.config.variant === 'paper' ? say('paper') : obstacleAmong(servers);
  if (obstacle !== null) return unanswered(say('whoCanWin'), obstacle, noFacts);
  const chances = chancesOf(servers);
  const winners = chances.filter(({ canWin }) => canWin);
  const outcomes = winners.map((chance) => ({
    chance,
    name: nameIn(world, chance.server.self),
    syncs: syncsAfter(chance, servers),
  }));
  const winner = outcomes[0]?.name ?? null;
  const chanceOf = (id: ProcessId): Finding<P> => {
    const chance = chances.find(({ server }) => server.self === id);
    if (chance === undefined) return { says: say('noVoter') };
    const count = chance.voters.length;
    if (!chance.canWin) return { says: say('votes', { count }) };
    return {
      says: say(chance === winners[0] ? 'wins' : 'canWin', { count }),
      show: (past) => showElection(past, chance, serversIn),
    };
  };
  const topicOf = ({ chance, name, syncs }: Outcome): Topic<P> => ({
    question: say('ifWins', { name }),
    findings: forEachServer(world, (id) => {
      const sync = syncs.find((each) => each.id === id);
      return sync === undefined ? chanceOf(id) : { says: sentenceOf(sync) };
    }),
    summary: say('voters', { name, names: chance.voters.map((id) => nameIn(world, id)) }),
  });
  const summary = winner === null ? say('noWinner') : say('winner', { name: winner, count: winners.length - 1 });
  return {
    topics: [
      { question: say('whoCanWin'), findings: forEachServer(world, chanceOf), summary },
      ...outcomes.map(topicOf),
    ],
    facts: {
      winner,
      canWin: world.setup.processes
        .map(({ name }) => name)
        .filter((name) => outcomes.some((each) => each.name === name)),
      syncs: outcomes.flatMap(({ name: leader, syncs }) =>
        syncs.map(({ id, dropped, ...modes }) => ({
          leader,
          learner: nameIn(world, id),
          ...modes,
          dropped: zxidTexts(dropped),
        })),
      ),
    },
  };
}

export const noFacts: Report['facts'] = { winner: null, canWin: [], syncs: [] };

interface Outcome {
  readonly chance: Chance;
  readonly name: string;
  readonly syncs: readonly Sync[];
}

/** Why the logs alone do not decide the next election. */
function obstacleAmong(servers: readonly ServerContext[]): Sentence | null {
  const lists = new Set(servers.map(({ config }) => config.voters.toSorted().join()));
  if (lists.size > 1 || servers.some(({ config }) => config.joint)) return say('otherVoters');
  return null;
}

const forEachServer = <P extends ProtocolTypes>(
  { processes }: World<ZooKeeper>,
  findingOf: (id: ProcessId) => Finding<P>,
): readonly Finding<P>[] =>
  processes.map((server) => ({
    process: server.id,
    ...(isRunning(server) ? findingOf(server.id) : { says: say('stopped') }),
  }));

function sentenceOf({ mode, lateMode, dropped, exits }: Sync): Sentence {
  if (mode === null) return say('refuses');
  if (exits) return say('exits');
  const zxids = dropped.map(shortZxid);
  return say('sync', {
    mode,
    late: lateMode === mode ? null : lateMode,
    count: zxids.length,
    first: zxids[0] ?? null,
    last: zxids.at(-1) ?? null,
  });
}
