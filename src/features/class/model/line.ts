import { classLimits } from './limits';
import { type Greeting, type Refusal, refusals } from './messages';

/** The part of a WebSocket that browsers and `ws` share. */
export interface Socket {
  addEventListener(type: 'open' | 'error', listener: () => void): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  addEventListener(type: 'close', listener: (event: { readonly code: number }) => void): void;
  send(text: string): void;
  close(): void;
}

export interface Wire {
  connect(): Socket;
  /** The longest wait before the first new attempt. Later waits are up to eight times as long. */
  readonly retryMs: number;
}

/** Why a page has no connection. */
export type Outage = Refusal | 'network';

interface Listener {
  greeting(): Greeting;
  receive(text: string): void;
  /** Returns whether the line should try again. */
  lost(outage: Outage): boolean;
}

export interface Line<Sent> {
  /** Drops the message if there is no connection. The sender repeats what matters after the next greeting. */
  send(message: Sent): void;
  /** Replaces the connection at once. That of a phone which has slept can be dead and still look open. */
  redial(): void;
  close(): void;
}

/** A connection to the relay that comes back by itself. */
export function openLine<Sent>({ connect, retryMs }: Wire, listener: Listener): Line<Sent> {
  let current: Socket | null = null;
  let isOpen = false;
  let failures = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function after(waitMs: number, action: () => void): void {
    clearTimeout(timer);
    timer = setTimeout(action, waitMs);
  }
  function close(): void {
    clearTimeout(timer);
    const socket = current;
    current = null;
    isOpen = false;
    socket?.close();
  }
  function lose(outage: Outage): void {
    close();
    // Chance keeps a thousand phones from coming back in the same instant.
    if (listener.lost(outage)) after(retryMs * 2 ** Math.min(failures++, 3) * (0.5 + Math.random() / 2), redial);
  }
  function redial(): void {
    close();
    const socket = connect();
    current = socket;
    after(classLimits.beatMs, () => lose('network'));
    socket.addEventListener('open', () => {
      if (socket !== current) return;
      isOpen = true;
      socket.send(JSON.stringify(listener.greeting()));
    });
    socket.addEventListener('message', ({ data }) => {
      if (socket !== current) return;
      failures = 0;
      after(2.5 * classLimits.beatMs, () => lose('network'));
      listener.receive(String(data));
    });
    // `close` follows every error.
    socket.addEventListener('error', () => undefined);
    socket.addEventListener('close', ({ code }) => socket === current && lose(outageOf(code)));
  }

  redial();
  return { send: (message) => isOpen && current?.send(JSON.stringify(message)), redial, close };
}

const outageOf = (code: number): Outage =>
  (Object.keys(refusals) as readonly Refusal[]).find((refusal) => refusals[refusal] === code) ?? 'network';
