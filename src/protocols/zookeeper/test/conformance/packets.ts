import { errorNumber } from '../../model/data/errors';
import type { Packet, Transaction } from '../../model/messages';
import { hexZxid } from '../../model/zxid';
import type { Run } from './ensemble';
import { stepsSince } from './observation';

/** A packet between a learner and its leader, as the recorder saw it. */
export interface RecordedPacket {
  readonly frm: number;
  readonly to: number;
  readonly type: string;
  readonly zxid: string | null;
  readonly currentEpoch?: number;
  readonly txn?: string;
  readonly path?: string;
  readonly err?: number;
  readonly op?: string;
}

/** A packet of a run, with the steps that sent and received it. */
interface SeenPacket extends RecordedPacket {
  readonly sentIn: number;
  readonly arrivedIn: number;
}

/** The packets that arrived since an instant, without heartbeats. */
export function packetsSince(run: Run, since: number): readonly SeenPacket[] {
  return stepsSince(run, since).flatMap(({ index, cause, occurrence }) => {
    if (occurrence.type !== 'event' || occurrence.event.kind !== 'message' || cause === null) return [];
    const { from, message } = occurrence.event;
    if (message.type === 'NOTIFICATION' || message.type === 'PING') return [];
    return [{ frm: from, to: occurrence.process, sentIn: cause, arrivedIn: index, ...asTapped(message) }];
  });
}

function asTapped(packet: Packet): Omit<RecordedPacket, 'frm' | 'to'> {
  const plain = { type: packet.type, zxid: hexZxid(packet.zxid) };
  switch (packet.type) {
    case 'ACKEPOCH':
      return { ...plain, currentEpoch: packet.currentEpoch };
    case 'REQUEST':
      return { ...plain, op: packet.request.type };
    case 'PROPOSAL':
    case 'INFORM':
      return { ...plain, ...txnOf(packet.txn) };
    default:
      return plain;
  }
}

function txnOf({ body }: Transaction): Pick<RecordedPacket, 'txn' | 'path' | 'err'> {
  if (body.type === 'error') return { txn: 'error', err: errorNumber(body.error) };
  return 'path' in body ? { txn: body.type, path: body.path } : { txn: body.type };
}

/** The packets on each link and direction, in order. The order between links depends on timing. */
export function byLink(
  packets: readonly RecordedPacket[],
  detail: 'all' | 'zxids',
): Readonly<Record<string, readonly string[]>> {
  const links: Record<string, string[]> = {};
  for (const packet of packets) {
    // The model sends a snapshot as part of its packet.
    if (packet.zxid === null) continue;
    const link = `${packet.frm} to ${packet.to}`;
    links[link] = [...(links[link] ?? []), inWords(packet, detail)];
  }
  return links;
}

function inWords({ type, zxid, currentEpoch, txn, path, err, op }: RecordedPacket, detail: 'all' | 'zxids'): string {
  const details = detail === 'all' ? [currentEpoch, txn, path, err, op] : [];
  return [type, zxid, ...details.filter((each) => each !== undefined)].join(' ');
}

/** Packets that were sent too early: an ACK before its proposal, or a commit before its quorum. */
export function tooEarly(packets: readonly SeenPacket[], acksNeeded: number): readonly SeenPacket[] {
  return packets.filter(({ type, zxid, frm, sentIn }) => {
    const before = (wanted: string, where: (packet: SeenPacket) => boolean): number =>
      packets.filter(
        (packet) => packet.type === wanted && packet.zxid === zxid && packet.arrivedIn <= sentIn && where(packet),
      ).length;
    if (type === 'ACK' && isTxn(zxid)) return before('PROPOSAL', ({ to }) => to === frm) === 0;
    if (type === 'COMMIT' || type === 'INFORM')
      return isTxn(zxid) && before('ACK', ({ to }) => to === frm) < acksNeeded;
    return false;
  });
}

const isTxn = (zxid: string | null): boolean => zxid !== null && !zxid.endsWith('00000000');
