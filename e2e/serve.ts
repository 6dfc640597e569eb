import { once } from 'node:events';
import { resolve } from 'node:path';
import type { FullConfig } from '@playwright/test';
import { createPageServer } from '../src/cli/page-server';

/**
 * Serves `dist/` as `ensemble serve` does, so the tests see what users get. The server runs in this process: a server in a
 * process of its own can outlive the tests and block the port.
 */
export default async function serve({ projects }: FullConfig): Promise<() => Promise<void>> {
  const port = Number(new URL(projects[0]?.use.baseURL ?? '').port);
  const server = createPageServer(resolve('dist'));
  // Compression only costs time on one machine.
  server.prependListener('request', ({ headers }) => delete headers['accept-encoding']);
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return async () => {
    server.close().closeAllConnections();
    await once(server, 'close');
  };
}
