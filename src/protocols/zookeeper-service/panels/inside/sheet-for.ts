import type { Claim } from '../../../../engine/contract/story';
import { mapSize } from '../../../../engine/kernel/persistent-map';
import type { Process, World } from '../../../../engine/kernel/world';
import { sheetFor as ensembleSheetFor, type KindsOfSheets, sheetIn } from '../../../zookeeper/panels/inside/sheet-for';
import type { ClaimKind } from '../../explain/story/kinds';
import { clientOf, clientsIn } from '../../model/servers-only';
import type { Service } from '../../model/state';

const kinds: KindsOfSheets<ClaimKind> = {
  votes: ['leaderLost', 'quorumLost'],
  requests: ['calls', 'created', 'done', 'failed', 'reads', 'direct'],
  'catch-up': ['rejoins'],
  'start-up': ['opening', 'snapshotTaken'],
  sessions: [
    'connected.new',
    'connected.again',
    'connected.all',
    'dies',
    'sessionExpired',
    'sessionClosed',
    'expired',
    'toldExpired',
    'lateExpiry',
    'cannotExpire',
  ],
  watches: ['notified', 'missed', 'eventWaits', 'wave', 'herd', 'shows.waits', 'shows.follows'],
};

/** A server has claims of these kinds too, and they mean something else. */
const kindsOfClients: KindsOfSheets<ClaimKind> = { sessions: ['silent', 'act.start'] };

export function sheetFor(claim: Claim, world: World<Service>): string | null {
  const clients = clientsIn(world);
  const ofClient = clients.some(({ id }) => id === claim.actor) ? sheetIn(kindsOfClients, claim) : null;
  const sheet = ofClient ?? sheetIn(kinds, claim) ?? ensembleSheetFor(claim);
  const hasWatch = (client: Process<Service>): boolean =>
    Object.values(clientOf(client)?.watches ?? {}).some((paths) => mapSize(paths) > 0);
  return sheet === 'requests' && clients.some(hasWatch) ? 'watches' : sheet;
}
