import { applyTxn, type DataTree, findNode, statOf, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import { leaderOf } from '../../../zookeeper/model/leader-role';
import { hearLeader } from '../../../zookeeper/model/learner-role';
import type { Transaction } from '../../../zookeeper/model/messages';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { type Answer, done, pathOf } from '../calls';
import { type Arrived, type Asker, askerOf } from '../state';
import { errorIn } from '../tree/prepare';
import { sendSync } from './pipeline';
import { activateCommitted } from './reconfig';
import { answerReady, closeLink, endHere, openSession, reply } from './replies';
import { leads, linkAt, reach, type ServerTurn, serve, servingOf } from './turn';
import { triggerFor } from './watches';

/** The server has applied a committed transaction. It fires the watches first, and then answers (FinalRequestProcessor). */
export function applied(turn: ServerTurn, txn: Transaction, before: DataTree): void {
  const { body } = txn;
  const asker = askerOf(txn);
  const answer = followed(turn, txn, body, [before, turn.context.tree]);
  if (asker?.server === turn.context.self) answerAsker(turn, asker, answer);
  if (body.type === 'closeSession') endHere(turn, body.session);
  if (!leads(turn)) return;
  report(turn, txn, asker);
  const { syncs } = servingOf(turn.context);
  for (const sync of syncs) if (sync.after <= txn.zxid) sendSync(turn, sync.asker);
  if (syncs.length > 0) serve(turn, { syncs: syncs.filter(({ after }) => after > txn.zxid) });
  if (leaderOf(turn.context).outstanding.length === 0) serve(turn, { ahead: null });
  activateCommitted(turn, txn);
}

function report(turn: ServerTurn, { body, zxid }: Transaction, asker: Asker | null): void {
  if (body.type === 'closeSession') {
    const paths = body.parts.flatMap((part) => ('path' in part ? part.path : []));
    const how = asker?.client == null ? 'expired' : 'closed';
    reach(turn, 'sessionClosed', { session: body.session, how, paths, zxid: shortZxid(zxid) });
  }
  if (asker?.call === 'deleteContainer' && body.type === 'delete')
    reach(turn, 'znodeReaped', { path: body.path, zxid: shortZxid(zxid) });
}

/** Fires the watches of each change in a transaction, and returns what its client learns. */
function followed(turn: ServerTurn, txn: Transaction, body: TxnBody, trees: readonly [DataTree, DataTree]): Answer {
  if ('parts' in body) {
    // The Stat of each part is that after the part itself, not after the whole transaction.
    let [tree] = trees;
    const parts = body.parts.map((part) => {
      const before = tree;
      tree = applyTxn(tree, { ...txn, body: part });
      return followed(turn, txn, part, [before, tree]);
    });
    return body.type === 'multi' && parts.length > 0 ? { error: errorIn(body), parts } : done;
  }
  triggerFor(turn, body, txn.zxid, trees);
  if (body.type === 'error') return { error: body.error };
  const node = 'path' in body && body.type !== 'delete' ? findNode(trees[1], body.path) : null;
  if (node === null) return done;
  const stat = statOf(node);
  if (body.type === 'create') return { error: null, path: body.path, stat };
  return askerOf(txn)?.call === 'reconfig' ? { error: null, data: node.data, stat } : { error: null, stat };
}

function answerAsker(turn: ServerTurn, { link: key, xid }: Asker, answer: Answer): void {
  const link = linkAt(turn.context, key);
  const queued = link?.queue.find((each) => each.isForwarded && each.xid === xid);
  if (link === undefined || queued === undefined) return;
  if (queued.call.type === 'createSession' && link.stream !== null) return openSession(turn, link, 'global');
  // The client has a newer connection, so nobody listens on this one.
  if (answer.error === 'SESSIONMOVED') return closeLink(turn, link);
  reply(turn, link.key, queued, queued.call.type === 'sync' ? { ...answer, path: pathOf(queued.call) ?? '' } : answer);
  answerReady(turn, link.key);
}

/** SYNC: this learner has everything that the leader had proposed when it got the call. */
export function finishSync(turn: ServerTurn, { message }: Arrived<'SYNC'>): void {
  hearLeader(turn);
  answerAsker(turn, message.asker, done);
}
