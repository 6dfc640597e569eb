import { expect, it } from 'vitest';
import { booted } from '../../../engine/contract/answers';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { begin } from '../../../engine/kernel/run';
import { withActs } from '../../shared/steer';
import { majoritiesOf } from '../../shared/test/answers';
import { answers } from '../explain/answers';
import { raft } from '../model/protocol';
import { checkedVerdict, setupWithLogs } from './origin-fixture';
import { allStates, grants, keyOf, type Logs, reachable, receive, type Terms } from './paper-raft';

it('refutes 951 triples of logs with up to three entries and terms, 70 of them only by their elections', () => {
  const refuted = allStates(3, 3, 3).filter((logs) => checkedVerdict(logs) === 'no');
  expect(refuted).toHaveLength(951);
  expect(refuted.filter((logs) => answers.impossible(setupWithLogs(logs)).length === 0)).toHaveLength(70);
});

it.each([
  [1, 3, 3],
  [2, 11, 2],
  [3, 4, 3],
  [4, 4, 2],
  [5, 4, 2],
])('agrees with all runs of %i servers, %i terms and %i entries', (servers, terms, length) => {
  // The twin may append in one more term than the logs show.
  const possible = reachable(servers, terms + Number(servers < 5), length);
  const wrong = allStates(servers, terms, length).filter(
    (logs) => checkedVerdict(logs) !== (possible.has(keyOf(logs)) ? 'yes' : 'no'),
  );
  expect(wrong.map(keyOf)).toEqual([]);
});

/** The end of a random run by the rules of the paper. */
function drawLogs(dice: Dice): Logs {
  let logs: Logs = Array(dice.number(1, 7)).fill([]);
  for (let term = dice.number(1, 13); term < 13; term += dice.pick([1, 1, 1, 2])) {
    const leader = dice.pick(
      [...logs.keys()].filter((i) => 2 * logs.filter((log) => grants(log, logs[i])).length > logs.length),
    );
    const own: Terms = [...logs[leader], ...Array(dice.pick([0, 1, 1, 2, 9])).fill(term)];
    logs = logs.map((log, i) =>
      i === leader ? own : receive(log, own.slice(0, dice.isLucky(0.3) ? dice.number(0, own.length) : 0)),
    );
  }
  return logs;
}

it('finds a run for the end of each random run of the paper', () => {
  const dice = diceOf(1, 'runs of the paper');
  const ends = Array.from({ length: 2000 }, () => drawLogs(dice));
  expect(ends.filter((logs) => checkedVerdict(logs) !== 'yes').map(keyOf)).toEqual([]);
});

it('names the winners and their common entries as a trial of every majority does', () => {
  const dice = diceOf(1, 'winners');
  for (let left = 400; left > 0; left--) {
    const logs = drawLogs(dice);
    const all = [...logs.keys()];
    const stopped = all.filter(() => dice.isLucky(0.25));
    const winnersAmong = (up: readonly number[]): readonly number[] =>
      up.filter((i) =>
        majoritiesOf(all).some((voters) => voters.every((j) => up.includes(j) && grants(logs[j], logs[i]))),
      );
    const shared = ([first, ...others]: readonly number[]): number =>
      (logs[first] ?? []).filter((_, i, log) =>
        others.every((j) => `${logs[j].slice(0, i + 1)}` === `${log.slice(0, i + 1)}`),
      ).length;
    const winners = winnersAmong(all.filter((i) => !stopped.includes(i)));
    const { head } = withActs(
      booted(begin(raft, setupWithLogs(logs))),
      ...stopped.map((i) => ({ type: 'crash', process: i + 1 })),
    );
    expect(answers.ask(head.world).facts, `${JSON.stringify(logs)} without ${stopped}`).toMatchObject({
      canWin: winners.map((i) => `S${i + 1}`),
      keptThrough: shared(winners),
      afterRestart: winnersAmong(all)
        .filter((i) => !winners.includes(i))
        .map((i) => ({ winner: `S${i + 1}`, keptThrough: winners.length === 0 ? 0 : shared([i, ...winners]) })),
    });
  }
});
