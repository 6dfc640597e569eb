import { type IncomingMessage, type Server, STATUS_CODES } from 'node:http';
import { WebSocketServer } from 'ws';
import { relayPath } from '../model/addresses';
import { classLimits } from '../model/limits';
import { serveConnection } from './connection';
import { type RelayLimits, relayLimits } from './limits';
import { createRooms } from './rooms';

interface RelayOptions {
  /** The addresses at which the room reaches this computer now. A laptop can change its network while the relay runs. */
  readonly pages?: () => readonly string[];
  readonly limits?: Partial<RelayLimits>;
}

/** Adds the relay to a server. The returned function drops all its connections. */
export function attachRelay(server: Server, { pages = () => [], limits: changed }: RelayOptions = {}): () => void {
  const limits = { ...relayLimits, ...changed };
  const rooms = createRooms(limits);
  const sockets = new WebSocketServer({ noServer: true, maxPayload: classLimits.messageBytes });
  const sweeper = setInterval(rooms.sweep, limits.beatMs).unref();

  server.on('upgrade', (request, stream, head) => {
    const status = !isForRelay(request)
      ? 404
      : !isOwnOrigin(request)
        ? 403
        : sockets.clients.size >= limits.connections
          ? 503
          : null;
    if (status !== null) {
      stream.on('error', () => stream.destroy());
      stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`, () => stream.destroy());
      return;
    }
    const visitor = {
      address: request.socket.remoteAddress ?? '',
      pages: () => (isFromThisComputer(request) ? pages() : []),
    };
    sockets.handleUpgrade(request, stream, head, (socket) => serveConnection(socket, visitor, rooms, limits));
  });

  return () => {
    clearInterval(sweeper);
    for (const socket of sockets.clients) socket.terminate();
  };
}

/** A reverse proxy may pass on the sub-path of the page. */
const isForRelay = ({ url = '' }: IncomingMessage): boolean => url.replace(/\?.*/s, '').endsWith(`/${relayPath}`);

/** A page of another site cannot set either header of the host. A reverse proxy must pass on one of them. */
function isOwnOrigin({ headers }: IncomingMessage): boolean {
  const [, scheme, host] = /^(https?):\/\/([^/]+)$/.exec(headers.origin?.toLowerCase() ?? '') ?? [];
  const usualPort = scheme === 'https' ? /:443$/ : /:80$/;
  const own = [headers.host ?? '', ...String(headers['x-forwarded-host'] ?? '').split(',')];
  return own.some((each) => each.trim().toLowerCase().replace(usualPort, '') === host);
}

/** Every other page has an address that the room can use too. */
const isFromThisComputer = ({ headers, socket }: IncomingMessage): boolean =>
  /^http:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/.test(headers.origin ?? '') &&
  /^(?:(?:::ffff:)?127\.|::1$)/.test(socket.remoteAddress ?? '');
