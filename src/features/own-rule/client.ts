import type { Code } from '../../engine/kernel/code';
import type { Carrier } from '../../engine/lessons/carrier';
import { gate } from '../../engine/runs/consent';
import { rulesToWrite } from '../../protocols/rules-to-write';
import type { Order, Report, WorkerMessage } from './order';

/** A call takes about a millisecond. Only a loop inside a built-in function escapes the sandbox's count of steps. */
export const longestCallMs = 5000;

/** Examines code in a worker of its own. The returned function cancels that. */
export function startExam(code: Code, carrier: Carrier | null, report: (report: Report) => void): () => void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  let watchdog: ReturnType<typeof setTimeout> | undefined;
  const stop = (): void => {
    clearTimeout(watchdog);
    worker.terminate();
  };
  const take = (message: WorkerMessage): void => {
    if (message.type === 'returned') clearTimeout(watchdog);
    else if (message.type === 'calls')
      watchdog = setTimeout(
        () => take({ type: 'rejected', failure: { kind: 'hangs' }, input: message.input }),
        longestCallMs,
      );
    else {
      if (message.type !== 'progress') stop();
      report(message);
    }
  };
  worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => take(data);
  worker.onerror = () => take({ type: 'unavailable' });
  const folder = rulesToWrite.find(({ name }) => name === code.rule)?.folder ?? '';
  worker.postMessage({ code, carrier, admitted: gate.admittedCodes(), folder } satisfies Order);
  return stop;
}

/** Lets the page run code for which `startExam` has reported a verdict. */
export async function admit(code: Code): Promise<void> {
  const { loadSandbox } = await import('../../engine/exam/sandbox');
  if (!gate.isAdmitted(code)) gate.admit(code, (await loadSandbox())(code));
}
