import { expect, it } from 'vitest';
import { explained, numbered } from '../../../../test/explained';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { majoritiesOf } from '../../shared/test/answers';

interface Server {
  readonly name: string;
  readonly log: readonly string[];
  readonly epoch: number;
  /** FastLeaderElection.totalOrderPredicate: the epoch, the two halves of the last zxid, and the id. */
  readonly vote: readonly number[];
}

const writes = (epoch: number, count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `${epoch}.${i + 1}`);

function drawServer(dice: Dice, id: number): Server {
  const history = dice.pick([writes(9, 11), [...writes(9, 9), ...writes(10, 2)]]);
  const log = history.slice(0, dice.pick([0, 2, 9, 10, 11]));
  const zxid = (log.at(-1) ?? '0.0').split('.').map(Number);
  const epoch = dice.isLucky(0.2) ? 10 : zxid[0];
  return { name: `S${id}`, log, epoch, vote: [epoch, ...zxid, id] };
}

const yieldsTo = (voter: Server, candidate: Server): boolean =>
  (candidate.vote.map((part, i) => part - voter.vote[i]).find((difference) => difference !== 0) ?? 0) >= 0;

it('names the winners as a trial of every majority does, and drops the writes that a winner lacks', async () => {
  const dice = diceOf(1, 'elections');
  for (let left = 60; left > 0; left--) {
    const servers = Array.from({ length: dice.pick([2, 3, 4, 5, 11]) }, (_, i) => drawServer(dice, i + 1));
    const majorities = majoritiesOf(servers);
    const winners = servers.filter((each) => majorities.some((set) => set.every((voter) => yieldsTo(voter, each))));
    const disks = servers.map(({ log, epoch }) => ({ log, currentEpoch: epoch, acceptedEpoch: 10 }));
    const answer = await explained({ servers: servers.length, disks: numbered('S', disks) });
    expect(answer).toMatchObject({
      winner: servers.find((each) => servers.every((voter) => yieldsTo(voter, each))).name,
      canWin: winners.map(({ name }) => name),
    });
    const logOf = (name: string): readonly string[] => servers.find((each) => each.name === name).log;
    expect(answer.syncs).toHaveLength(winners.length * (servers.length - 1));
    for (const { leader, learner, dropped } of answer.syncs)
      expect(dropped, `${logOf(leader)} / ${logOf(learner)}`).toEqual(
        logOf(learner).filter((zxid) => !logOf(leader).includes(zxid)),
      );
  }
});
