import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';
import { remembering } from '../engine/exam/remembering';
import type { Code, Returned } from '../engine/kernel/code';
import { startWorker } from './start-worker';

/** A worker that has died takes no processor time, so waiting has a limit too. */
const longestWaitMs = 60_000;
const pollMs = 100;
/** This and the next two are processor time, so a busy machine does not change a verdict. */
const callMs = 3000;
/** What calls take beyond `usualMs` adds up. So a function that is always just fast enough is stopped too. */
const usualMs = 20;
const overtimeMs = 8000;
const hangs: Returned = { failure: { kind: 'hangs' } };

type CallWorker = (code: Code, input: string | null) => Returned;
let running: CallWorker | null = null;

/** Runs the user's code in a worker, and waits for each answer. It ends the worker if a call hangs, so no command can. */
export const sandbox = remembering((code) => {
  let overtime = 0;
  return (input) => {
    if (overtime > overtimeMs) return hangs;
    running ??= startSandbox();
    const start = processorMs();
    const returned = running(code, input);
    overtime += Math.max(0, processorMs() - start - usualMs);
    if (returned === hangs) running = null;
    return returned;
  };
});

/** The time of all threads. During a call, the main one only waits. */
function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function startSandbox(): CallWorker {
  const { port1: own, port2: port } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  const worker = startWorker('sandbox-worker', { workerData: { port, signal }, transferList: [port] });
  let replies = 0;
  const replyWithin = (ms: number): unknown => {
    const start = processorMs();
    let waitedMs = 0;
    // The notification of an earlier reply can come late.
    while (Atomics.load(signal, 0) === replies) {
      if (Atomics.wait(signal, 0, replies, pollMs) !== 'timed-out') continue;
      waitedMs += pollMs;
      if (processorMs() - start < ms && waitedMs < longestWaitMs) continue;
      void worker.terminate();
      return null;
    }
    replies++;
    return receiveMessageOnPort(own)?.message;
  };
  const greeting = replyWithin(longestWaitMs);
  if (greeting !== 'ready') throw new Error(`the sandbox does not start: ${greeting ?? 'no answer'}`);
  return (code, input) => {
    own.postMessage([code, input]);
    return (replyWithin(callMs) as Returned | null) ?? hangs;
  };
}
