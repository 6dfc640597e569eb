import { check } from '../../engine/checker/check';
import { whenDecided } from '../../engine/checker/decided';
import { reach } from '../../engine/checker/reach';
import type { Searching } from '../../engine/checker/search';
import type { Model } from '../../engine/contract/model';
import type { Job, Report } from '../../engine/findings/job';
import { assert } from '../../engine/kernel/assert';
import { provideSandbox } from '../../engine/kernel/decision';

/** A job, the folder of its protocol, and the memory that it may use. */
export interface Order {
  readonly job: Job;
  readonly folder: string;
  readonly bytes: number;
  /** Whether its setup has code that the user has allowed. */
  readonly mayRunCode: boolean;
}

const folders = import.meta.glob<readonly Model[]>('../../protocols/*/check/index.ts', { import: 'models' });
/** The same models with their dialects, which only typed goals need. */
const withDialects = import.meta.glob<readonly Model[]>('../../protocols/*/explain/reach.ts', { import: 'models' });
const progressMs = 250;
const mostWalks = 100_000;

const send = (report: Report): void => self.postMessage(report);

self.onmessage = ({ data }: MessageEvent<Order>) =>
  carryOut(data).then(send, (error: unknown) => send({ type: 'failure', message: String(error) }));

async function carryOut({ job, folder, bytes, mayRunCode }: Order): Promise<Report> {
  if (mayRunCode) provideSandbox(await (await import('../../engine/exam/sandbox')).loadSandbox());
  const isTyped = job.type === 'check' && job.question.wanted !== undefined;
  const home = `../../protocols/${folder}`;
  const models = await (isTyped ? withDialects[`${home}/explain/reach.ts`] : folders[`${home}/check/index.ts`])?.();
  const model = models?.find(({ protocol }) => protocol.id === job.protocol);
  if (model === undefined && job.type === 'decide') return { type: 'decision', decided: { type: 'open' } };
  assert(model !== undefined, 'the protocol of a question has a model');
  const limits = { states: Number.POSITIVE_INFINITY, bytes, walks: job.walkSeconds > 0 ? mostWalks : 0 };
  return job.type === 'check'
    ? { type: 'finding', finding: inTime((isTyped ? reach : check)(model, job.question, limits), job) }
    : { type: 'decision', decided: inTime(whenDecided(model, job.run, limits), job) };
}

/** Runs a search, reports its progress, and tells it when its time is over. */
function inTime<R>(searching: Searching<R>, { seconds, walkSeconds }: Job): R {
  let [reported, end, isWalking] = [performance.now(), performance.now() + seconds * 1000, false];
  let part = searching.next();
  while (part.done !== true) {
    const now = performance.now();
    if (now - reported >= progressMs) {
      send({ type: 'progress', progress: part.value });
      reported = now;
    }
    if (!isWalking && part.value.stoppedBy !== null) [isWalking, end] = [true, now + walkSeconds * 1000];
    part = searching.next(now > end);
  }
  return part.value;
}
