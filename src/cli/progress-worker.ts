import { WriteStream } from 'node:tty';
import { parentPort, workerData } from 'node:worker_threads';
import { startTicker } from './progress-ticker';

// A worker's `process.stderr` writes through the main thread, which is busy.
const terminal = new WriteStream(2);
parentPort?.on(
  'message',
  startTicker((text) => terminal.write(text), workerData),
);
