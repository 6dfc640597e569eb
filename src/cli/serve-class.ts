import { randomBytes } from 'node:crypto';
import type { IncomingMessage, Server } from 'node:http';
import type { Translate } from '../engine/i18n/translator';
import { joinAddress, lecturerAddress, relayPath } from '../features/class/model/addresses';
import { keyFrom, keyLength } from '../features/class/model/keys';
import { attachRelay } from '../features/class/relay/relay';

/** What a server prints, and the address that `--open` opens. */
export interface Announcement {
  readonly url: string;
  readonly lines: readonly string[];
}

/** The keyboard of a phone adds capitals, spaces and full stops. */
const typedPath = new RegExp(`/${relayPath}((?:[/.]|%20|%E3%80%82){0,4})$`, 'i');

/** `/class` is short enough to type. The target is relative, so that it stays under a sub-path. */
export function toJoinForm({ url = '' }: IncomingMessage): string | null {
  const end = typedPath.exec(url.replace(/\?.*/s, ''))?.[1];
  return end === undefined ? null : joinAddress('../'.repeat(end.split('/').length - 1) || './', '');
}

/** Adds the relay to a server that listens. The first of its `pages` is the one for this computer. */
export function serveClass(
  server: Server,
  pages: () => readonly string[],
  words: Translate,
  signal?: AbortSignal,
): Announcement {
  const forRoom = (): readonly string[] => (pages().length > 1 ? pages().slice(1) : pages());
  const stop = attachRelay(server, { pages: forRoom });
  signal?.addEventListener('abort', stop);
  const url = lecturerAddress(pages()[0] ?? '', keyFrom(randomBytes(keyLength)));
  const [first = '', ...others] = forRoom().map((page) => `${page}${relayPath}`);
  const lines = [
    words('cli.lecturerAt', { url }),
    words('cli.roomAt', { url: first }),
    ...others.map((other) => words('cli.roomAlsoAt', { url: other })),
    ...(/^http:\/\/(?:127\.|localhost:|\[::1\])/.test(first) ? [words('cli.roomIsLocal')] : []),
  ];
  return { url, lines };
}
