import { createServer, type IncomingMessage, type Server, type ServerResponse, STATUS_CODES } from 'node:http';
import { relative } from 'node:path';
import serveStatic from 'serve-static';
import { isHashed } from './built-page';
import { compressedFiles } from './compressed-files';

/** The phones of a hall open six connections each, all at once. By default, only 511 can wait. The system may have a lower limit. */
export const backlog = 8192;

/** A server for the files in the folder `page`, and for no others. It does not listen yet. `redirect` can name another address for a request. */
export function createPageServer(page: string, redirect?: (request: IncomingMessage) => string | null): Server {
  const compressed = compressedFiles(page);
  const sendFile = serveStatic(page, {
    fallthrough: false,
    redirect: false,
    acceptRanges: false,
    // Both depend on the time of a file, and some package managers give the files of every version the same time.
    etag: false,
    lastModified: false,
    setHeaders: (response, path) => response.setHeader('Cache-Control', cacheControlOf(relative(page, path))),
  });
  // With the default of 5 s, a busy server closes connections whose next request is already in flight.
  return createServer({ keepAliveTimeout: 30_000 }, async (request, response) => {
    response.setHeader('Vary', 'Accept-Encoding');
    response.setHeader('X-Content-Type-Options', 'nosniff');
    // The library throws if it cannot parse the address, which would end the process.
    if (!request.url?.startsWith('/')) return fail(response, 400);
    const location = redirect?.(request);
    if (location) return void response.writeHead(302, { Location: location, 'Cache-Control': 'no-store' }).end();
    const path = request.url.slice(1).split('?')[0] || 'index.html';
    const file = request.method === 'GET' ? compressed(path, request.headers['accept-encoding'] ?? '') : null;
    const body = await file?.body;
    if (!file || !body) return sendFile(request, response, (error) => fail(response, error?.status ?? 404));
    response.writeHead(200, {
      'Content-Type': file.type,
      'Content-Encoding': file.encoding,
      'Content-Length': body.length,
      'Cache-Control': cacheControlOf(path),
    });
    response.end(body);
  });
}

const cacheControlOf = (path: string): string => (isHashed(path) ? 'public, max-age=31536000, immutable' : 'no-cache');

function fail(response: ServerResponse, status: number): void {
  if (response.headersSent) return void response.destroy();
  response.removeHeader('Content-Length');
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' });
  response.end(`${STATUS_CODES[status]}\n`);
}
