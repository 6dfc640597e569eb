import type { WebSocket } from 'ws';
import {
  fromLecturerSchema,
  fromPhoneSchema,
  greetingSchema,
  readMessage,
  refusals,
  versionSchema,
  wireVersion,
} from '../model/messages';
import { freshBucket, spent } from './bucket';
import type { RelayLimits } from './limits';
import { encoded, type Member, type Room } from './room';
import type { Rooms } from './rooms';

interface Visitor {
  readonly address: string;
  /** The addresses for the room, if this visitor turns out to be a lecturer. */
  pages(): readonly string[];
}

/** Browsers do not show pings to a page. This message tells it that its connection is alive. */
const beat = Buffer.from('{"type":"beat"}');
/** A refused connection gets this long to read why. */
const farewellMs = 1_000;

/** Serves one connection. Its first message decides whether it is a lecturer or a phone, and so which schema the others must fit. */
export function serveConnection(socket: WebSocket, visitor: Visitor, rooms: Rooms, limits: RelayLimits): void {
  let seat: { readonly room: Room; readonly token: string | null } | null = null;
  let bucket = freshBucket;
  let hasAnswered = true;

  const member: Member = {
    send: (json) =>
      socket.bufferedAmount > limits.backlogBytes ? socket.terminate() : socket.send(json, { binary: false }),
    refuse: (refusal) => {
      socket.close(refusals[refusal], refusal);
      setTimeout(() => socket.terminate(), farewellMs).unref();
    },
  };

  /** Counts a frame, and returns whether the relay should read it. */
  function admits(): boolean {
    if (socket.readyState !== socket.OPEN) return false;
    const next = spent(
      bucket,
      seat?.token === null ? limits.lecturerMessages : limits.phoneMessages,
      performance.now(),
    );
    if (next === null) member.refuse('flood');
    else bucket = next;
    return next !== null;
  }

  function greet(text: string): void {
    const version = readMessage(versionSchema, text)?.version ?? wireVersion;
    const greeting = version === wireVersion ? readMessage(greetingSchema, text) : null;
    if (greeting === null) return member.refuse(version === wireVersion ? 'invalid' : 'version');
    const room = greeting.type === 'open' ? rooms.open(greeting.secret) : rooms.find(greeting, visitor.address);
    if (typeof room === 'string') return member.refuse(room);
    seat = { room, token: greeting.type === 'join' ? greeting.token : null };
    if (seat.token === null) room.seatLecturer(member, followPages(socket, member, visitor, limits));
    else room.seatPhone(member, seat.token);
  }

  function receive(text: string): void {
    if (seat === null) return greet(text);
    if (seat.token === null) {
      const message = readMessage(fromLecturerSchema, text);
      return message === null ? member.refuse('invalid') : seat.room.fromLecturer(message);
    }
    const message = readMessage(fromPhoneSchema, text);
    return message === null ? member.refuse('invalid') : seat.room.fromPhone(seat.token, message);
  }

  const pulse = setInterval(() => {
    if (seat === null || !hasAnswered) return socket.terminate();
    hasAnswered = false;
    socket.ping();
    member.send(beat);
  }, limits.beatMs).unref();

  socket.on('message', (data, isBinary) => admits() && receive(isBinary ? '' : String(data)));
  socket.on('ping', admits);
  socket.on('pong', () => {
    hasAnswered = admits();
  });
  // `ws` closes the connection after an error, such as a message that is too long. Without a listener, the process would end.
  socket.on('error', () => undefined);
  socket.on('close', () => {
    clearInterval(pulse);
    seat?.room.leave(member, seat.token);
  });
}

/** Returns the addresses for the room, and sends each change. A connection on loopback stays open when the network changes. */
function followPages(socket: WebSocket, lecturer: Member, visitor: Visitor, limits: RelayLimits): readonly string[] {
  let sent = visitor.pages();
  const timer = setInterval(() => {
    const pages = [...visitor.pages()];
    if (pages.join() !== sent.join()) lecturer.send(encoded({ type: 'pages', pages }));
    sent = pages;
  }, limits.networkMs).unref();
  socket.on('close', () => clearInterval(timer));
  return sent;
}
