import type { ProtocolEntry } from '../../engine/contract/entry';
import type { Exam } from '../../engine/contract/exam';
import { examine } from '../../engine/exam/examine';
import { loadSandbox } from '../../engine/exam/sandbox';
import { assert } from '../../engine/kernel/assert';
import type { RunCode } from '../../engine/kernel/code';
import { provideSandbox } from '../../engine/kernel/decision';
import { keyOfCode } from '../../engine/runs/consent';
import type { Order, Result, WorkerMessage } from './order';

const allExams = import.meta.glob<readonly Exam[]>('../../protocols/*/exam/index.ts', { import: 'exams' });
const allEntries = import.meta.glob<readonly ProtocolEntry[]>('../../protocols/*/entries.ts', { import: 'entries' });

const send = (message: WorkerMessage): void => self.postMessage(message);

self.onmessage = ({ data }: MessageEvent<Order>) => carryOut(data).then(send, reportError);

async function carryOut({ code, carrier, admitted, folder }: Order): Promise<Result> {
  const home = `../../protocols/${folder}`;
  const [sandbox, exams, entries] = await Promise.all([
    loadSandbox(),
    allExams[`${home}/exam/index.ts`]?.(),
    allEntries[`${home}/entries.ts`]?.(),
  ]);
  const exam = exams?.find(({ rules }) => rules.some(({ name }) => name === code.rule));
  const entry = entries?.find(({ protocol }) => protocol.id === exam?.model.protocol.id);
  assert(exam !== undefined && entry !== undefined, 'a rule has an exam');
  const run = announced(sandbox(code));
  const compiled = run(null);
  if ('failure' in compiled) return { type: 'rejected', failure: compiled.failure, input: null };
  const allowed = new Map(admitted.map((each) => [keyOfCode(each), announced(sandbox(each))])).set(
    keyOfCode(code),
    run,
  );
  provideSandbox((other) => allowed.get(keyOfCode(other)) ?? null);
  if (carrier !== null) {
    // A lesson ends at the first stop whose protocol is missing.
    const needed =
      carrier.type === 'lessons' ? await Promise.all(Object.values(allEntries).map((load) => load())) : [entry];
    await (await import('./rehearse')).rehearse(carrier, needed.flat());
  }
  const verdict = examine({ entry, exam, code, run }, (progress) => send({ type: 'progress', progress }));
  return { type: 'verdict', verdict };
}

/** A worker that hangs cannot say so. The page learns of each call that the sandbox does not answer from memory. */
function announced(run: RunCode): RunCode {
  const known = new Set<string | null>();
  return (input) => {
    if (known.has(input)) return run(input);
    known.add(input);
    send({ type: 'calls', input });
    const returned = run(input);
    send({ type: 'returned' });
    return returned;
  };
}
