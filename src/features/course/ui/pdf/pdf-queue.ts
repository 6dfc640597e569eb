import type { OpeningProblem, Pdf } from './pdfjs';

export type PageProblem = OpeningProblem | 'missing';

export interface Job<Result> {
  /** The id of the PDF. */
  readonly pdf: string;
  readonly signal: AbortSignal;
  /** The lowest goes first. It can change while the job waits. */
  rank(): number;
  work(pdf: Pdf): Promise<Result>;
}

/** The result is null if the job was aborted before its turn. */
export type PdfQueue = <Result extends object>(job: Job<Result>) => Promise<Result | PageProblem | null>;

/** A lecturer can talk about one slide for minutes. After that, the workers and the file leave memory. */
const idleMilliseconds = 10 * 60_000;

/** Does one job at a time, with at most one open PDF. */
export function pdfQueue(open: (id: string) => Promise<Pdf | PageProblem>): PdfQueue {
  const waiting: { rank(): number; run(): Promise<void> }[] = [];
  let current: { readonly id: string; readonly pdf: Pdf | PageProblem } | null = null;
  let isBusy = false;
  let idle: ReturnType<typeof setTimeout> | undefined;

  function close(): void {
    if (typeof current?.pdf === 'object') void current.pdf.close();
    current = null;
  }

  async function perform<Result>({ pdf: id, signal, work }: Job<Result>): Promise<Result | PageProblem | null> {
    if (signal.aborted) return null;
    if (current?.id !== id) close();
    current ??= { id, pdf: await open(id) };
    return typeof current.pdf === 'string' ? current.pdf : work(current.pdf);
  }

  async function drain(): Promise<void> {
    clearTimeout(idle);
    while (waiting.length > 0) {
      waiting.sort((a, b) => a.rank() - b.rank());
      await waiting.shift()?.run();
    }
    isBusy = false;
    // The file or the network can be there for the next job.
    if (typeof current?.pdf === 'string') close();
    else idle = setTimeout(close, idleMilliseconds);
  }

  return (job) =>
    new Promise((resolve) => {
      waiting.push({ rank: job.rank, run: () => perform(job).then(resolve, () => resolve('damaged')) });
      if (!isBusy) queueMicrotask(drain);
      isBusy = true;
    });
}
