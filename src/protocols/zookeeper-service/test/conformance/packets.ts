import { slice } from '../../../../engine/kernel/vector';
import { errorNumber } from '../../../zookeeper/model/data/errors';
import { hexZxid, unsetZxid } from '../../../zookeeper/model/zxid';
import { byLink, type RecordedPacket } from '../../../zookeeper/test/conformance/packets';
import { ensembleWith, fieldsOf, open, play, type Run, rawOn } from './ensemble';
import { casesOf, outside, type Row, rowOf } from './report';

type Packets = readonly RecordedPacket[];

/** What the clients do in each case. A is on the follower S1, and B on the leader. */
const scripts: Readonly<Record<string, (path: string) => readonly string[]>> = {
  'p-session-follower': () => ['start C', 'run 20ms'],
  'p-create-follower': (path) => [`A create ${path}`],
  'p-create-leader': (path) => [`B create ${path}`],
  'p-set-follower': (path) => [`A set ${path} x`],
  'p-fail-follower': () => ['A create /a'],
  'p-multi-follower': () => ['A multi create /m ; set /m x ; delete /m'],
  'p-sync-follower': () => ['A sync /'],
  'p-sync-leader': () => ['B sync /'],
  'p-close-follower': () => ['A close'],
  'p-move': () => ['start C', 'run 20ms', 'C reconnect S3', 'run 20ms'],
};

export const packetRows = (): readonly Row[] =>
  casesOf<{ readonly packets: Packets }>('p_packets.json').map(({ id, title, config, outcome: { packets } }) => {
    const script = scripts[id];
    if (script === undefined) return outside(id, title, 'needs no client: see the report of the package zookeeper');
    const { zxid = null, path = '/', txn } = packets.find(({ type }) => type === 'PROPOSAL') ?? {};
    const clients = { A: rawOn(1), B: rawOn(2), C: rawOn(1) };
    const opened = open(
      ensembleWith({ ...fieldsOf(config), clients, znodes: { [txn === 'setData' ? path : '/a']: '' } }),
      'A',
      'B',
    );
    const start = txn === 'create' ? play(opened, `A delete ${path}`) : opened;
    const ours = packetsBetween(start, play(start, ...script(path)), zxid);
    return rowOf(
      id,
      title,
      { links: byLink(packets, 'all') },
      { links: byLink(ours, 'all') },
      'in the order of each link; zxids count from the first proposal',
    );
  });

/** The packets between the servers, without heartbeats. The first proposal gets the zxid `first`. */
function packetsBetween(before: Run, after: Run, first: string | null): Packets {
  const shift = Number(first) - (before.trace.head.world.processes[1]?.disk.stable.history.length ?? 0) - 2 ** 32 - 1;
  return [...slice(after.trace.steps, before.trace.steps.length)].flatMap(({ occurrence }): Packets => {
    if (occurrence.type !== 'event' || occurrence.event.kind !== 'message') return [];
    const { from: frm, message } = occurrence.event;
    if (Math.max(frm, occurrence.process) > 3 || message.type === 'PING') return [];
    const zxid = 'zxid' in message ? message.zxid : unsetZxid;
    const body = message.type === 'PROPOSAL' ? message.txn.body : null;
    const details = {
      ...(message.type === 'REQUEST' && { op: message.call.type }),
      ...(body && { txn: body.type, ...('path' in body && { path: body.path }) }),
      ...(body?.type === 'error' && { err: errorNumber(body.error) }),
    };
    const text = zxid > 0 ? `0x${(zxid + shift).toString(16)}` : hexZxid(zxid);
    return [{ frm, to: occurrence.process, type: message.type, zxid: text, ...details }];
  });
}
