import type { Fate, Receipts, Truth } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import type { StepIndex } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { ClientRequest } from '../../../../engine/kernel/world';
import { isInReach } from '../../../shared/faults/wait';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { isConfirmed } from '../../../shared/receipts/request-history';
import { type Proposed, proposalsSince } from '../../../zookeeper/explain/story/proposals';
import { truthOfProposal } from '../../../zookeeper/explain/story/receipts';
import { isQuorum } from '../../../zookeeper/model/quorum-verifier';
import { isWrite, pathOf } from '../../model/calls';
import { serverOf, withServersOnly } from '../../model/servers-only';
import { type Asker, askerOf, noRequest, type Service } from '../../model/state';
import { errorIn } from '../../model/tree/prepare';
import { askedBy, verbOf } from '../call-text';
import { canCommit, shortPath } from '../overview';
import { ownCallsIn } from './own-calls';

/** A CALL does not name its client. */
type IsMeant = (sender: Pick<Asker, 'request' | 'xid'> & Partial<Pick<Asker, 'client'>>) => boolean;

export const receipts: Receipts<Service> = {
  truth(past, asked) {
    const { words } = asked.request;
    const { effect, isOneCall, path } = askedBy(words);
    const named = path === '' ? {} : { name: nameOf(words[0] ?? '', path) };
    if (effect !== 'writes') return { ...named, fate: null, isRead: effect === 'reads' };
    if (!isOneCall) return { ...named, fate: fateOfCalls(past, asked) };
    const status = { isConfirmed: isConfirmed(asked), isFailed: hasFailed(asked) };
    return { ...named, ...truthOfCall(past, asked.step, status, ({ request }) => request === asked.id) };
  },
  /** After a reconfig, only the servers know the voters by which they count. */
  availability(world) {
    const up = world.processes.flatMap((each) => (each.status === 'up' ? (serverOf(each) ?? []) : []));
    if (up.some((each) => each.role?.type === 'leader' && each.role.serves && canCommit(world, each)))
      return 'writable';
    const canElect = up.some(({ self, config }) =>
      isQuorum(
        config,
        config.voters.filter((id) => isInReach(world, self, id)),
      ),
    );
    return canElect ? 'recovering' : 'stuck';
  },
  lastOwnCall(past, target) {
    const own = ownCallsIn(past)[target];
    if (own === undefined) return null;
    const { call, xid, ...known } = own;
    const isMeant: IsMeant = (each) =>
      each.request === noRequest && each.xid === xid && (each.client ?? target) === target;
    const status = { isConfirmed: own.heard === 'ok', isFailed: own.heard === 'refused' || own.heard === 'noAnswer' };
    const truth = isWrite(call) ? truthOfCall(past, own.askedAt, status, isMeant) : null;
    const name = nameOf(verbOf(call.type), pathOf(call) ?? '');
    return { ...known, id: noRequest, target, name, fate: truth?.fate ?? null, entry: truth?.entry ?? null };
  },
};

const nameOf = (verb: string, path: string): Sentence => ({
  id: 'story.plain',
  values: { text: `${verb} ${shortPath(path)}`.trim() },
});

const hasFailed = ({ outcome }: ClientRequest<Service>): boolean =>
  outcome !== null && (outcome.type === 'lost' || outcome.result.error !== null);

type Status = Readonly<Record<'isConfirmed' | 'isFailed', boolean>>;

function* proposalsOf(past: Past<Service>, since: StepIndex, isMeant: IsMeant): Generator<Proposed> {
  for (const each of proposalsSince(withServersOnly(past), since)) {
    const asker = askerOf(each.txn);
    if (asker !== null && isMeant(asker)) yield each;
  }
}

const canArrive = ({ head }: Past<Service>, isMeant: IsMeant): boolean =>
  comingMessages(head.world).some((each) =>
    each.type === 'CALL' ? isMeant(each) : each.type === 'REQUEST' && isMeant(each.asker),
  );

function truthOfCall(
  past: Past<Service>,
  since: StepIndex,
  { isConfirmed, isFailed }: Status,
  isMeant: IsMeant,
): Truth {
  const [proposed] = proposalsOf(past, since, isMeant);
  if (proposed !== undefined)
    return truthOfProposal(withServersOnly(past), proposed, {
      fails: errorIn(proposed.txn.body) !== null,
      isConfirmed,
    });
  return { fate: isFailed && !canArrive(past, isMeant) ? { type: 'dropped' } : null };
}

/** A command such as `deleteall` makes several writes. If it ends without an answer, no log says whether more would have followed. */
function fateOfCalls(past: Past<Service>, asked: ClientRequest<Service>): Fate | null {
  const isMeant: IsMeant = ({ request }) => request === asked.id;
  if (asked.outcome === null || canArrive(past, isMeant)) return null;
  const fates = [...proposalsOf(past, asked.step, isMeant)]
    .filter(({ txn }) => errorIn(txn.body) === null)
    .map(
      (each) =>
        truthOfProposal(withServersOnly(past), each, { fails: false, isConfirmed: !hasFailed(asked) }).fate?.type,
    );
  if (fates.includes(undefined)) return null;
  if (!hasFailed(asked)) return { type: fates.includes('dropped') ? 'dropped' : 'tookEffect' };
  if (!fates.includes('tookEffect')) return { type: 'dropped' };
  return fates.includes('dropped') || asked.outcome.type === 'answered' ? { type: 'halfDone' } : null;
}
