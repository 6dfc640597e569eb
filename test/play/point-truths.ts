import { createTranslator } from '../../src/engine/i18n/translator';
import type { Facts } from '../../src/engine/kernel/protocol';
import { arrivalIn } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { nameIn } from '../../src/engine/kernel/world';
import { stepsOfKey } from '../../src/protocols/shared/test/key-sentences';
import { pastAt } from '../../src/protocols/shared/test/play';
import type { PlayerState } from '../../src/state/player/contract';
import { playedPoint } from '../../src/state/player/story/played-point';
import { playOf } from './random-presses';

/** What has happened since the request of a point. Each list has names. */
interface Since {
  /** The cards that show a new entry on their disk. */
  readonly holders: readonly string[];
  readonly hasLeader: boolean;
  /** Of servers, acceptors or participants. */
  readonly size: number;
  reached(milestone: string): readonly string[];
  received(message: string): readonly string[];
}

type Truth = (since: Since, values: Facts) => boolean;

const areOnly = (names: readonly string[], ...wanted: readonly unknown[]): boolean =>
  names.toSorted().join() === wanted.toSorted().join();

const truths: Readonly<Record<string, Truth>> = {
  onlyLeader: ({ holders }, { name }) => areOnly(holders, name),
  oneFollower: ({ holders }, { name, holder }) => areOnly(holders, name, holder),
  majority: ({ holders, size }, { count }) => holders.length === count && count > size / 2,
  committed: ({ reached }, { name }) => areOnly([...reached('committed'), ...reached('chosen')], name),
  election: ({ hasLeader }) => !hasLeader,
  oneAsked: ({ received }) => received('QUERY-TO-COMMIT').length <= 1,
  allVoted: ({ reached, size }, { name }) => reached('voted').length === size && !reached('decided').includes(name),
  cutBefore: ({ received }, { name }) => !received('PreCommit').includes(name),
  cutAfter: ({ received }, { name }) => received('PreCommit').includes(name),
  promised: ({ reached }) => reached('accepted').length === 0,
  oneAcceptor: ({ reached }) => reached('accepted').length === 1,
  chosen: ({ reached, size }) => reached('accepted').length > size / 2,
  nobodyAsked: ({ received }) => received('Prepare').length === 0,
  decided: ({ reached }, { name }) => areOnly(reached('decided'), name),
  stockTaken: ({ reached }) => areOnly(reached('applied'), 'S'),
  paid: ({ reached }) => reached('applied').includes('A') && reached('completed').length === 0,
  bothFrozen: ({ reached }) => reached('tried').length === 2 && reached('confirming').length === 0,
  oneConfirmed: ({ received }) => received('Confirm').length === 1,
  saved: ({ reached }) => reached('applied').length === 0,
  delivered: ({ reached }) => reached('applied').length === 2 && reached('delivered').length === 0,
};

/** Checks the sentences that only a crash point has, for as long as they show. */
export function falsePointSentences(state: PlayerState): readonly string[] {
  const play = playOf(state);
  return play.keys.flatMap(({ claim: { says } }, i) => {
    const [, name] = /\.point\.(\w+)/.exec(says.id) ?? [];
    return (name === undefined ? [] : stepsOfKey(play, i))
      .filter((step) => !truths[name](since(state, step), says.values))
      .map((step) => `step ${step}: false while it plays: ${createTranslator('en')(says)}`);
  });
}

function since(state: PlayerState, step: number): Since {
  const { askedAt, first } = playedPoint(state);
  const past = pastAt(playOf(state).trace, step);
  const { world } = past.head;
  const { place, receipts } = state.entry.story;
  const { participants, acceptors } = past.setup.config;
  const names = (ids): readonly string[] => [...new Set(ids.map((id) => nameIn(past, id)))];
  const lastSaved = (then, i: number): number =>
    place(then.processes[i], then).cells.findLast(({ where }) => where === 'disk')?.slot ?? -1;
  return {
    holders: names(world.processes.flatMap(({ id }, i) => (lastSaved(world, i) > lastSaved(first, i) ? id : []))),
    hasLeader: receipts.availability?.(world) === 'writable',
    size: (participants ?? acceptors ?? world.processes.filter(({ kind }) => kind !== 'client')).length,
    reached: (name) =>
      names(
        toArray(past.milestones).flatMap((each) =>
          each.step >= askedAt && each.milestone === name ? each.process : [],
        ),
      ),
    received: (type) =>
      names(
        toArray(past.steps, askedAt).flatMap((each) =>
          arrivalIn(each)?.message.type === type ? each.occurrence.process : [],
        ),
      ),
  };
}
