import { once } from 'node:events';
import './provide-texts';
import { type Answer, answer } from './answer';
import { type Request, readArguments } from './arguments';
import { check } from './check';
import { runConsole } from './console';
import { grade } from './grade';

/** Writes about this many characters at a time, so that a long output starts early and does not fill the memory. */
const pieceLength = 65_536;

async function main(): Promise<void> {
  const request = readArguments(process.argv.slice(2));
  // A reader such as `head` can stop early. That is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    process.exit(error.code === 'EPIPE' ? process.exitCode : 2),
  );
  process.stderr.on('error', () => process.exit());
  const { status, output, errors } = await answerTo(request);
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

function answerTo(request: Request): Answer | Promise<Answer> {
  if (request.type === 'check') return check(request, (line) => process.stderr.write(`${line}\n`));
  if (request.type === 'grade') return grade(request);
  if (request.type !== 'console') return answer(request);
  return runConsole(request, { input: process.stdin, output: process.stdout, errors: process.stderr });
}

async function write(text: string): Promise<void> {
  if (text !== '' && !process.stdout.write(text)) await once(process.stdout, 'drain');
}

await main();
