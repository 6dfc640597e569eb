import { once } from 'node:events';
import './provide-texts';
import { answer } from './answer';
import { readArguments } from './arguments';
import { runConsole } from './console';

/** Writes about this many characters at a time, so that a long output starts early and does not fill the memory. */
const pieceLength = 65_536;

async function main(): Promise<void> {
  const request = readArguments(process.argv.slice(2));
  // A reader such as `head` can stop early. That is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    process.exit(error.code === 'EPIPE' ? process.exitCode : 2),
  );
  process.stderr.on('error', () => process.exit());
  const terminal = { input: process.stdin, output: process.stdout, errors: process.stderr };
  const { status, output, errors } = request.type === 'console' ? await runConsole(request, terminal) : answer(request);
  process.exitCode = status;
  let piece = '';
  for (const text of output) {
    piece += text;
    if (piece.length < pieceLength) continue;
    await write(piece);
    piece = '';
  }
  await write(piece);
  for (const line of errors) process.stderr.write(`${line}\n`);
}

async function write(text: string): Promise<void> {
  if (text !== '' && !process.stdout.write(text)) await once(process.stdout, 'drain');
}

await main();
