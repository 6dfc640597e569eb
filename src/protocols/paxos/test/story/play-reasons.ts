import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { arrivalIn } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { hasCutLink, positionOf } from '../../../../engine/kernel/world';
import { pastAt } from '../../../shared/test/play';
import { voteIn } from '../../model/multi/slots';
import { canFinish } from './commit-truths';
import { idOf, isOutOfReach, knownBy, reached } from './evidence';
import type { Told, Truth } from './problems';

const isMajority: Truth<ProtocolTypes> = ({ setup }, { need, of }) =>
  of === setup.config.acceptors.length && need === Math.floor(of / 2) + 1;

const knowsNewer: Truth<ProtocolTypes> = (past, { name, ballot }) =>
  Math.max(knownBy(past, name).seen, knownBy(past, name).stable.promised) > ballot;

const isSavedByMajority: Truth<ProtocolTypes> = ({ head: { world } }, { slot, value }) =>
  world.processes.filter(({ disk }) => voteIn(disk.stable.slots, slot)?.value === value).length >
  world.processes.length / 2;

const keepsBalances: Truth<ProtocolTypes> = ({ setup, head }) =>
  head.world.processes.every(({ disk }, i) => disk.stable.balance === setup.processes[i].stable.balance);

/** What a reason must meet when it is new. These checks assume all rules, majorities and empty disks at the start. */
export const playReasons: Told<ProtocolTypes>['first'] = {
  'because.counts': isMajority,
  'because.inVain': isMajority,
  'because.cutOff': isOutOfReach,
  'because.heal': ({ head }) => !hasCutLink(head.world),
  'because.givesUp': knowsNewer,
  'because.sendsAway': knowsNewer,
  'because.stillWaits': (past, values) =>
    knowsNewer(past, values) &&
    knownBy(pastAt(past, reached(past, 'steppedDown', values.name).at(-1).step), values.name).waiting.length ===
      values.count,
  'because.slotChosen': isSavedByMajority,
  'because.slotKnown': isSavedByMajority,
  'because.catchesUp': (past, { slot }) => reached(past, 'chosen').some(({ facts }) => facts.slot >= slot),
  'because.all.abort': keepsBalances,
  'because.all.commit': (past, values) => !keepsBalances(past, values),
  'because.asksToFinish': (past, { kind }) =>
    canFinish(past) === (kind !== 'tooFew') && (kind !== 'paxos' || !hasCutLink(past.head.world)),
  'because.finishes': (past, { slot, value }) =>
    reached(past, 'accepted').some(({ facts }) => facts.slot === slot && facts.value === value),
  'because.proposesLate': (past, { name, ballot }) => {
    const { world } = past.head;
    const [i, j] = [reached(past, 'proposed').at(-1).process, idOf(past, name)].map((id) => positionOf(world, id));
    const hasPromised = reached(past, 'promised', name).some(({ facts }) => facts.ballot === ballot);
    return hasPromised && world.processes[j].status === 'up' && !world.links[i][j].cut;
  },
  'because.proposesFreely': (past, { name, acceptor, other }) =>
    knownBy(past, name).proposer.promises.every(({ accepted }) => accepted === null) &&
    reached(past, 'accepted', acceptor).some(({ facts }) => facts.value === other),
  'because.knowsAlready': (past, { name, learned }) => knownBy(past, name).learned === learned,
  'because.triesAgain': (past, { name, kind }) => {
    const [before, now] = reached(past, 'prepared', name).slice(-2);
    const own = toArray(past.steps)
      .slice(before.step + 1, now.step + 1)
      .filter(({ occurrence }) => (occurrence.act ?? occurrence).process === idOf(past, name));
    if (knownBy(past, name).learned != null) return false;
    if (own.some(({ occurrence }) => occurrence.act?.type === 'start')) return kind === 'restarted';
    const refusals = own.map((step) => arrivalIn(step)?.message).filter((message) => message?.type === 'Refused');
    // In Paxos Commit, an acceptor refuses its own ballot without a message.
    const local = own.flatMap(({ effects }) => effects.flatMap(({ rule, facts }) => (rule === 'refuses' ? facts : [])));
    const heard = past.protocol.id === 'paxos-commit' ? [...refusals, ...local] : refusals;
    return kind === (heard.some(({ ballot }) => ballot === before.facts.ballot) ? 'refused' : 'silent');
  },
};
