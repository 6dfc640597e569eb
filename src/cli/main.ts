import { once } from 'node:events';
import { fstatSync } from 'node:fs';
import { endWithNpm } from '../../scripts/end-with-npm.mjs';
import { answer } from './answer';
import { type Request, readArguments } from './arguments';
import { inPieces } from './in-pieces';
import { openProgressLine } from './progress-line';

async function main(): Promise<void> {
  const request = readArguments(process.argv.slice(2));
  // A reader such as `head` can stop early. That is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    process.exit(error.code === 'EPIPE' ? process.exitCode : 2),
  );
  process.stderr.on('error', () => process.exit());
  if (request.type === 'serve') {
    // Ctrl-C is the normal end of a server.
    process.on('SIGINT', () => process.exit(0));
    endWithNpm();
  }
  const closeLine = openProgressLine(process.stderr, request.language);
  const errors = await printAnswer(request, closeLine).finally(closeLine);
  for (const line of errors) process.stderr.write(`${line}\n`);
}

/** Returns the lines for standard error. */
async function printAnswer(request: Request, closeLine: () => Promise<void>): Promise<readonly string[]> {
  const { status, output, errors } = await answer(request);
  process.exitCode = status;
  for (const piece of inPieces(output)) {
    // The reader of a pipe can print to the same terminal.
    if (!fstatSync(process.stdout.fd).isFile()) await closeLine();
    await write(piece);
  }
  return errors;
}

async function write(text: string): Promise<void> {
  if (!process.stdout.write(text)) await once(process.stdout, 'drain');
}

// Not awaited: the modules that a command loads can import from this file's chunk, and would wait for it forever.
void main();
