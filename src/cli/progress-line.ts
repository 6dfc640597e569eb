import type { Worker } from 'node:worker_threads';
import type { LanguageTag } from '../engine/i18n/languages';
import { createTranslator } from '../engine/i18n/translator';
import { printableLine } from '../engine/text/printable';
import type { Terminal } from './contract';
import { followProgress } from './progress';
import { erasure, quietMs } from './progress-ticker';
import { startWorker } from './start-worker';

type Drawer = Pick<Worker, 'postMessage' | 'terminate'>;

/** Another thread draws the line, so that it also appears and counts the seconds during one long computation. */
function startDrawer(startedAt: number): Drawer {
  const worker = startWorker('progress-worker', { workerData: startedAt });
  // The command must not fail because of its progress line.
  return worker.on('error', () => {});
}

/**
 * Shows the progress of the command in the last line of a terminal. A pipe or a file gets nothing. The result erases the line for
 * good: await it before any other output.
 */
export function openProgressLine(
  errors: Terminal['errors'],
  language: LanguageTag,
  start = startDrawer,
): () => Promise<void> {
  let line: { readonly drawer: Drawer; readonly startedAt: number } | null = null;
  let shown = '';
  if (errors.isTTY)
    followProgress((doing) => {
      const text = printableLine(createTranslator(language)(doing));
      if (text === shown) return;
      shown = text;
      const startedAt = Date.now();
      line ??= { drawer: start(startedAt), startedAt };
      line.drawer.postMessage(text);
    });
  return async () => {
    followProgress(null);
    if (line === null) return;
    const { drawer, startedAt } = line;
    line = null;
    await drawer.terminate();
    if (Date.now() - startedAt >= quietMs) errors.write(erasure);
  };
}
