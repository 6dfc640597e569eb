import type { CrashPhase, CrashTable, Progress } from '../../../engine/contract/crash-point';
import type { ProcessId } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
import { carries, reached } from '../../shared/crash-points/progress';
import { hasQuorumWithout } from '../../shared/crash-points/quorum-without';
import { receivers } from '../../shared/crash-points/receivers';
import { isEnough } from '../model/is-enough';
import { needed } from '../model/quorums';
import type { Paxos } from '../model/state';
import { chosenIn, contextOf } from './group';
import { say } from './story/parts';

const open: CrashPhase = { name: say('phase.open'), isDecided: false };
const chosen: CrashPhase = { name: say('phase.chosen'), isDecided: true };

export const crashTable: CrashTable<Paxos> = {
  request: 'proposal',
  needsNextRequest: true,
  points: [
    {
      id: 'promised',
      name: say('point.promised'),
      headline: say('point.promised.headline'),
      phase: open,
      fault: 'die',
      when: (now) => reached(now, 'proposed').includes(now.victim),
      nameIn: ({ setup }) => (setup.config.quorums.type === 'majority' ? null : say('point.quorumPromised')),
    },
    {
      id: 'one-acceptor',
      name: say('point.oneAcceptor'),
      headline: say('point.oneAcceptor.headline'),
      phase: open,
      fault: 'die',
      when: (now) => acceptedBy(now).length === 1,
      delays: (packet, now) =>
        carries(packet, 'Accept') && packet.to !== receivers(now, now.world.setup.config.acceptors)[0],
      varies: true,
      isCertainIn: (world) =>
        !hasQuorumWithout(world, world.setup.config.acceptors, 1, (ids) =>
          isEnough(world.setup.config, 'promise', ids),
        ),
      sameAs: ({ setup: { config } }) => (needed(config.quorums, config.acceptors, 'accept') === 1 ? 'chosen' : null),
    },
    {
      id: 'chosen',
      name: say('point.chosen'),
      headline: say('point.chosen.headline'),
      // It need not be the value that the victim wanted.
      headlineValues: (past) => ({ value: chosenIn(past)?.value ?? '' }),
      phase: chosen,
      fault: 'die',
      when: (now) => isEnough(now.world.setup.config, 'accept', acceptedBy(now)),
      isStar: true,
    },
  ],
  stateOf({ id, disk }, { world, request }) {
    if (!world.setup.config.acceptors.includes(id)) return null;
    const asked = at(world.requests, request)?.request;
    return asked?.type === 'propose' && disk.stable.accepted?.value === asked.value ? 'saved' : 'none';
  },
  isDecided: (past) => chosenIn(past) !== null,
};

/** The acceptors that have the victim's proposal on disk. */
const acceptedBy = (now: Progress<Paxos>): readonly ProcessId[] =>
  reached(now, 'accepted', { ballot: contextOf(processOf(now.world, now.victim))?.proposer.ballot ?? 0 });
