import { isIP } from 'node:net';
import type { LanguageTag } from '../engine/i18n/languages';

export interface ServeRequest {
  readonly type: 'serve';
  /** Null is the usual port, or the next free one. 0 is any free port. */
  readonly port: number | null;
  readonly host: string;
  /** Whether it opens the page in a browser. */
  readonly opens: boolean;
  /** Whether it also runs the relay for a class. */
  readonly hasRelay: boolean;
  readonly language: LanguageTag;
}

export const serveOptions = {
  port: { type: 'string' },
  host: { type: 'string' },
  open: { type: 'boolean' },
  class: { type: 'boolean' },
} as const;

const largestPort = 65_535;
/** Its last part starts with a letter. Otherwise the system would read `--host 8080` as an IP address. */
const hostName = /^(?:\w[\w-]*\.)*[a-z][\w-]*\.?$/i;

/** The request, or a mistake: the id of its text, and the wrong word. */
export function readServe(
  values: Readonly<Record<string, unknown>>,
  language: LanguageTag,
): ServeRequest | readonly [id: string, found: string] {
  const port = values.port === undefined ? null : String(values.port);
  if (port !== null && !(/^\d+$/.test(port) && Number(port) <= largestPort)) return ['badPort', port];
  const hasRelay = values.class === true;
  // The phones of a class must reach the server.
  const host = String(values.host ?? (hasRelay ? '0.0.0.0' : '127.0.0.1')).replace(/^\[(.+)\]$/, '$1');
  // For an empty host, Node would listen on every address.
  if (isIP(host) === 0 && !(host.length < 254 && hostName.test(host))) return ['badHost', String(values.host)];
  return {
    type: 'serve',
    port: port === null ? null : Number(port),
    host,
    opens: values.open === true,
    hasRelay,
    language,
  };
}
