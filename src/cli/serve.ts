import { once } from 'node:events';
import type { Server } from 'node:http';
import { type AddressInfo, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { createTranslator, type Translate } from '../engine/i18n/translator';
import { builtPage, isBuilt } from './built-page';
import type { Answer } from './contract';
import { errorCode } from './error-code';
import { backlog, createPageServer } from './page-server';
import { refuse } from './refuse';
import { roomHosts } from './room-hosts';
import type { ServeRequest } from './serve-arguments';
import type { Announcement } from './serve-class';

/** Without `--port`, the server takes the first of these that is free. */
const usualPorts = Array.from({ length: 20 }, (_, i) => 4173 + i);

const problems: Readonly<Record<string, string>> = {
  EADDRINUSE: 'cli.portTaken',
  EACCES: 'cli.portForbidden',
  EADDRNOTAVAIL: 'cli.foreignHost',
  ENOTFOUND: 'cli.foreignHost',
  EAI_AGAIN: 'cli.foreignHost',
};

/** Answers as soon as the server listens. The server then runs until the process ends, or until `signal` aborts. */
export async function serve(
  { port, host, opens, hasRelay, language }: ServeRequest,
  { page = builtPage, signal }: { readonly page?: string; readonly signal?: AbortSignal } = {},
): Promise<Answer> {
  if (!isBuilt(page)) return refuse(language, 'cli.notBuilt');
  const relay = hasRelay ? await import('./serve-class') : null;
  const server = createPageServer(page, relay?.toJoinForm);
  const ports = port === null ? usualPorts : [port];
  const reason = await listen(server, host, ports);
  if (reason !== null)
    return refuse(language, problems[reason] ?? 'cli.cannotListen', { host, port: String(ports[0]), reason });
  signal?.addEventListener('abort', () => server.close().closeAllConnections());
  const bound = server.address() as AddressInfo;
  const pages = (): readonly string[] =>
    hostsOf(host, bound).map((name) => `http://${isIPv6(name) ? `[${name}]` : name}:${bound.port}/`);
  const words = createTranslator(language);
  const { url, lines } = relay?.serveClass(server, pages, words, signal) ?? announcePage(pages(), words);
  const notes = [
    ...(port === null && bound.port !== ports[0] ? [words('cli.otherPort', { port: String(ports[0]) })] : []),
    ...(/^(?:127\.|::1$)/.test(bound.address) ? [] : [words('cli.plainHttp')]),
    ...(opens && !(await openBrowser(url)) ? [words('cli.notOpened', { url })] : []),
  ];
  return { status: 0, output: [...lines, words('cli.stop')].map((line) => `${line}\n`), errors: notes };
}

function announcePage([url = '', ...others]: readonly string[], words: Translate): Announcement {
  return { url, lines: [words('cli.serving', { url }), ...others.map((other) => words('cli.alsoAt', { url: other }))] };
}

/** Listens on the first port that is free. Returns null, or the code of the error. */
async function listen(server: Server, host: string, [port, ...others]: readonly number[]): Promise<string | null> {
  try {
    await once(server.listen({ host, port, backlog }), 'listening');
    return null;
  } catch (error) {
    const code = errorCode(error);
    return code === 'EADDRINUSE' && others.length > 0 ? listen(server, host, others) : code;
  }
}

/** The names under which browsers reach the server. They cannot open an address such as 0.0.0.0. */
function hostsOf(host: string, { address }: AddressInfo): readonly string[] {
  if (address !== '0.0.0.0' && address !== '::') return [host];
  return ['127.0.0.1', ...roomHosts(networkInterfaces())];
}

/** Returns whether the system has a program that opens addresses. */
async function openBrowser(url: string): Promise<boolean> {
  const { default: open } = await import('open');
  return open(url).then(
    () => true,
    () => false,
  );
}
