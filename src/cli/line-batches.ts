import { ReadStream } from 'node:fs';
import { setImmediate, setTimeout } from 'node:timers/promises';
import type { Terminal } from './contract';

/** An endless input must get answers too. */
const mostLines = 10_000;
const pauseMs = 5;

/** Groups the lines that arrive together. A batch ends when `input` pauses, because its writer may wait for an answer. */
export async function* lineBatches(
  lines: AsyncIterable<string>,
  input: Terminal['input'],
): AsyncGenerator<readonly string[]> {
  const iterator = lines[Symbol.asyncIterator]();
  let batch: string[] = [];
  for (;;) {
    const next = iterator.next();
    const isTyped = input.isTTY === true && batch.length === 1;
    const canPause = batch.length > 0 && !(input instanceof ReadStream);
    if (batch.length === mostLines || (canPause && (await Promise.race([next, pause(isTyped)])) === 'pause')) {
      yield batch;
      batch = [];
    }
    const { done, value } = await next;
    if (done) break;
    batch.push(value);
  }
  if (batch.length > 0) yield batch;
}

async function pause(isTyped: boolean): Promise<'pause'> {
  // The answer to a typed line must come before the echo of the next key.
  if (isTyped) return new Promise((resolve) => process.nextTick(resolve, 'pause'));
  await setTimeout(pauseMs);
  // On a busy machine, a timer fires before Node looks for input that has long arrived.
  return setImmediate('pause');
}
