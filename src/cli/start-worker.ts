import { extname, join } from 'node:path';
import { Worker, type WorkerOptions } from 'node:worker_threads';

/** Starts a worker of this folder, which does not keep the command alive. `vite.command.config.ts` must list it. */
export function startWorker(name: string, options: WorkerOptions): Worker {
  // The bundle has the worker next to this file. Only the sources need hooks.
  const ending = extname(import.meta.filename);
  const execArgv = ending === '.ts' ? [`--import=${new URL('../../scripts/register-hooks.mjs', import.meta.url)}`] : [];
  const worker = new Worker(join(import.meta.dirname, name + ending), { ...options, execArgv });
  worker.unref();
  return worker;
}
