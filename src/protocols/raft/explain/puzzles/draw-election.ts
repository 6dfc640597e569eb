import type { Dice, Puzzle } from '../../../../engine/contract/puzzle';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { lastIndex } from '../../model/log';
import type { Raft } from '../../model/state';
import { type Chance, chancesIn } from '../answers/chances';
import { disksWith, logsIn, troubledRun } from './troubled-run';

const mostTries = 30;
const optionNames = ['set1', 'set2', 'set3', 'set4'];

/** The logs of a real run, one stopped server, and four sets of servers. One of these is the set of those that can win. */
export function drawElection(dice: Dice, setup: Setup<Raft>): Puzzle<Raft> | null {
  const namesOf = (ids: readonly ProcessId[]): string =>
    ids
      .toSorted((a, b) => a - b)
      .map((id) => nameIn({ setup }, id))
      .join(', ');
  // In half of the puzzles, comparing only the lengths must give a wrong answer.
  const isTricky = dice.roll(0, 1) === 1;
  for (let i = 0; i < mostTries; i++) {
    const { world } = troubledRun(dice, setup).head;
    for (const down of dice.shuffle(world.processes)) {
      const chances = chancesIn({ ...world, processes: world.processes.filter((each) => each !== down) }).toSorted(
        (a, b) => b.voters.length - a.voters.length,
      );
      const [weakest, loser] = [chances.findLast(({ canWin }) => canWin), chances.find(({ canWin }) => !canWin)];
      const sets = setsOf(chances, setup, dice).map((set) => namesOf(set.map(({ id }) => id)));
      const [winners = '', longest] = sets;
      const options = [...new Set(sets)];
      if (!weakest || !loser || options.length < optionNames.length || (isTricky && longest === winners)) continue;
      const values = {
        ...Object.fromEntries(optionNames.map((name, place) => [name, options[place] ?? ''])),
        winners,
        down: nameIn(world, down.id),
        winner: nameIn(world, weakest.id),
        voters: namesOf(weakest.voters),
        loser: nameIn(world, loser.id),
        few: namesOf(loser.voters),
      };
      return { values, fields: { disks: disksWith(logsIn(world), setup) }, figure: { type: 'logs' } };
    }
  }
  return null;
}

/** The winners, the winners if only length counted, and then other plausible answers. `chances` begins with the newest log. */
function setsOf(chances: readonly Chance[], { config }: Setup<Raft>, dice: Dice): readonly (readonly Chance[])[] {
  const winners = chances.filter(({ canWin }) => canWin);
  const longest = chances.filter(
    ({ log }) =>
      2 * chances.filter((other) => lastIndex(other.log) <= lastIndex(log)).length > config.members.voters.length,
  );
  const newest = chances.map((_, i) => chances.slice(0, i + 1));
  // The size of a set must not give it away.
  const [swapped = [], ...asMany] = dice.shuffle(
    chances.slice(winners.length).flatMap((loser) => winners.map((_, i) => winners.with(i, loser))),
  );
  return [winners, longest, swapped, ...dice.shuffle([...newest, ...asMany])];
}
