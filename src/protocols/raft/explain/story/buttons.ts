import type { Buttons } from '../../../../engine/contract/buttons';
import { milliseconds } from '../../../../engine/kernel/ids';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import { asWord } from '../../../../engine/text/as-word';
import {
  buttonText,
  impossible,
  killWithMajority,
  largestMinority,
  othersUp,
  requestTo,
} from '../../../shared/buttons';
import { writeIn } from '../../model/commands';
import type { Raft } from '../../model/state';
import { leaderOf } from '../cluster';
import { areEnough, overviewOf } from './overview';
import { say } from './say';

export const buttons: Buttons<Raft> = {
  role: () => 'leader',
  leader: leaderOf,
  minority: (world, leader) => largestMinority(world, overviewOf(world).voters, leader),
  survivors(world) {
    const { members, voters } = overviewOf(world);
    const running = voters.filter((id) => isRunning(processOf(world, id)));
    return areEnough(members, running) ? [] : running;
  },
  requestName: buttonText('write'),
  request(world, server) {
    const target = server ?? leaderOf(world);
    return target === null ? impossible(say('button.noLeader')) : requestTo(world, target, `set x ${newValue(world)}`);
  },
  read(world, server) {
    const target = server ?? leaderOf(world);
    const key =
      toArray(world.requests)
        .flatMap(({ request }) => writeIn(request)?.key ?? [])
        .at(-1) ?? 'x';
    return target === null ? impossible(buttonText('noLeaderToRead')) : requestTo(world, target, `get ${asWord(key)}`);
  },
  requestFields: [
    { label: say('button.key'), word: 2 },
    { label: buttonText('value'), word: 3 },
  ],
  longestWait: ({ setup }) => milliseconds(setup.config.electionTimeout[1]),
  invitation: (world) => killWithMajority(world, overviewOf(world).voters),
  canSpareLeader(world) {
    const { leader, members } = overviewOf(world);
    return leader !== null && areEnough(members, othersUp(world, leader.id));
  },
};

/** A value that no client has written yet, so that the page never says the same of two writes. */
export function newValue({ requests }: World<Raft>): number {
  const written = toArray(requests).map(({ request }) => {
    const write = writeIn(request);
    return write?.type === 'set' ? Number(write.value) || 0 : 0;
  });
  return 1 + Math.max(requests.length, ...written);
}
