import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readArguments } from './arguments';
import { compressedFiles } from './compressed-files';
import { folderWith } from './folder-fixture';
import { refuse } from './refuse';
import { roomHosts } from './room-hosts';
import { serve } from './serve';

const script = 'console.log("Ensemble");\n'.repeat(200);

async function start(...args: readonly string[]) {
  const folder = folderWith({
    'page/index.html': 'page',
    'page/sw.js': 'worker',
    'page/assets/index-abc.js': script,
    'outside.txt': 'outside',
  });
  const asked = readArguments(['serve', ...args]);
  if (asked.type !== 'serve') throw new Error(asked.type);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const answer = await serve(asked, { page: join(folder, 'page'), signal: stop.signal });
  const port = /http:\/\/127\.0\.0\.1:(\d+)\//.exec([...answer.output].join(''))?.[1];
  // Unlike fetch, it sends the path as it is.
  const get = async (path: string, options = {}) => {
    if (port === undefined) throw new Error('the server has not started');
    const [response] = await once(
      request({ host: '127.0.0.1', port, path, agent: false, ...options }).end(),
      'response',
    );
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  };
  return { answer, port, get };
}

describe('ensemble serve', () => {
  it('listens only on this computer by default', () =>
    expect(readArguments(['serve'])).toMatchObject({ host: '127.0.0.1', port: null, opens: false }));

  it('listens on every address for a class, unless a host is named', () => {
    expect(readArguments(['serve', '--class'])).toMatchObject({ host: '0.0.0.0', hasRelay: true });
    expect(readArguments(['serve', '--class', '--host', '::1'])).toMatchObject({ host: '::1', hasRelay: true });
  });

  it('offers the room a real network before a virtual one', () => {
    const at = (address, internal = false, family = 'IPv4') => [{ address, internal, family }];
    const interfaces = {
      lo: at('127.0.0.1', true),
      eth0: at('169.254.3.4'),
      docker0: at('172.17.0.1'),
      wlan0: [...at('fe80::1', false, 'IPv6'), ...at('10.2.3.4')],
    };
    expect(roomHosts(interfaces)).toEqual(['10.2.3.4', '172.17.0.1', '169.254.3.4']);
  });

  it('prints the addresses of a class, and still serves no file outside the page', async () => {
    const { answer, port, get } = await start('--class', '--host', '127.0.0.1', '--port', '0');
    expect([...answer.output].join('').match(/http:\S+/g)).toEqual([
      expect.stringMatching(new RegExp(`^http://127.0.0.1:${port}/#class=\\w{20}$`)),
      `http://127.0.0.1:${port}/class`,
    ]);
    expect(await get('/class')).toMatchObject({ status: 302, headers: { location: './?join=' } });
    expect((await get('/class/../../outside.txt')).status).toBe(403);
  });

  it.each(['/class/', '/Class', '/CLASS/?from=chat', '/class%20', '/class.'])(
    'leads %s to the join form',
    async (path) => {
      const { get } = await start('--class', '--host', '127.0.0.1', '--port', '0');
      const { location } = (await get(path)).headers;
      expect(new URL(location, `https://example.org/hall-a${path}`).href).toBe('https://example.org/hall-a/?join=');
    },
  );

  it('compresses a file once, and again after a new build', async () => {
    const folder = folderWith({ 'page/index.html': 'old', 'outside.txt': 'outside' });
    const compressed = compressedFiles(join(folder, 'page'));
    const { body } = compressed('index.html', 'gzip');
    expect(compressed('index.html', 'br;q=0, GZIP').body).toBe(body);
    expect(String(gunzipSync(await body))).toBe('old');
    writeFileSync(join(folder, 'page/index.html'), 'newer');
    expect(String(gunzipSync(await compressed('index.html', 'gzip').body))).toBe('newer');
    expect([compressed('../outside.txt', 'gzip'), compressed('index.html', 'identity')]).toEqual([null, null]);
  });

  it.each(['identity', 'gzip'])('lets browsers keep only the files with a hash, with %s', async (encoding) => {
    const { get } = await start('--port', '0');
    const paths = ['/?embed', '/index.html', '/sw.js', '/assets/index-abc.js', '/assets/index-old.js'];
    const responses = await Promise.all(paths.map((path) => get(path, { headers: { 'accept-encoding': encoding } })));
    expect(responses.map(({ status, headers }) => [status, headers['cache-control']])).toEqual([
      [200, 'no-cache'],
      [200, 'no-cache'],
      [200, 'no-cache'],
      [200, 'public, max-age=31536000, immutable'],
      [404, 'no-store'],
    ]);
  });

  it.each([
    ['gzip', gunzipSync],
    ['br', brotliDecompressSync],
  ])('compresses with %s', async (encoding, expand) => {
    const { get } = await start('--port', '0');
    const { headers, body } = await get('/assets/index-abc.js', { headers: { 'accept-encoding': encoding } });
    expect(headers).toMatchObject({ 'content-encoding': encoding, 'content-type': 'text/javascript; charset=utf-8' });
    expect(String(expand(body))).toBe(script);
  });

  it('refuses every request that is not for a file of the page, and keeps running', async () => {
    const { get } = await start('--port', '0');
    const paths = ['/../outside.txt', '/%2e%2e/outside.txt', '/assets/', '/assets', '/%', '/%00', '*'];
    const responses = await Promise.all([...paths.map((path) => get(path)), get('/', { method: 'POST' })]);
    expect(responses.map(({ status }) => status)).toEqual([403, 403, 404, 404, 400, 400, 400, 405]);
    expect(String((await get('/')).body)).toBe('page');
  });

  it('refuses a port that is taken', async () => {
    const { port = '' } = await start('--port', '0');
    expect((await start('--port', port)).answer).toEqual(refuse('en', 'cli.portTaken', { host: '127.0.0.1', port }));
  });

  it('takes the next port if the user has named none', async () => {
    const [first, second] = [await start(), await start()];
    expect(Number(second.port)).toBeGreaterThan(Number(first.port));
    expect(second.answer.errors).toHaveLength(1);
  });

  it.each([
    ['badPort', ['serve', '--port', '65536']],
    ['badPort', ['serve', '--port', 'http']],
    ['badPort', ['serve', '--port=']],
    ['badHost', ['serve', '--host=']],
    ['badHost', ['serve', '--host', '8080']],
    ['badHost', ['serve', '--host', 'localhost:8080']],
    ['badHost', ['serve', '--host', '--open']],
    ['extraArgument', ['serve', '8080']],
    ['optionOfRun', ['serve', '--output', 'log']],
    ['optionOfRun', ['list', '--port', '1']],
    ['noFolder', ['site']],
  ])('answers %s to %j', (id, args) => expect(readArguments(args)).toMatchObject({ type: 'misuse', id: `cli.${id}` }));
});
