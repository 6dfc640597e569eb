import { accessSync, closeSync, constants, existsSync, openSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Request } from './arguments';
import type { Answer } from './contract';
import { errorCode } from './error-code';
import { inPieces } from './in-pieces';
import { refuse } from './refuse';
import { replaceFile } from './replace-file';

/** Sends the output of a command to the file of `--output`, if there is one. After a wrong input, the file does not change. */
export async function withOutputFile(request: Request, command: () => Promise<Answer>): Promise<Answer> {
  const { output: file, language } = request;
  if (file === null) return command();
  // Check first, because a search can take minutes.
  const obstacle = obstacleTo(file, inputsOf(request));
  if (obstacle !== null) return refuse(language, obstacle.id, { file, reason: obstacle.reason ?? '' });
  const { otherInputs = [], ...answered } = await command();
  if (answered.status === 2) return answered;
  try {
    if (isAmong(file, otherInputs)) return refuse(language, 'cli.outputIsInput', { file });
    write(file, inPieces(answered.output));
    return { ...answered, output: [] };
  } catch (error) {
    return refuse(language, 'cli.fileUnwritable', { file, reason: errorCode(error) });
  }
}

function inputsOf(request: Request): readonly string[] {
  if (request.type === 'grade') return [request.assignment, ...request.answers];
  if (request.type === 'logs') return request.files;
  return 'file' in request && request.file !== null ? [request.file] : [];
}

function obstacleTo(file: string, inputs: readonly string[]): { readonly id: string; readonly reason?: string } | null {
  try {
    const old = statSync(file, { throwIfNoEntry: false });
    if (old === undefined && !existsSync(dirname(file))) return { id: 'cli.folderMissing' };
    if (old?.isDirectory()) return { id: 'cli.fileIsDirectory' };
    if (isAmong(file, inputs)) return { id: 'cli.outputIsInput' };
    accessSync(old === undefined ? dirname(file) : file, constants.W_OK);
    return null;
  } catch (error) {
    return { id: 'cli.fileUnwritable', reason: errorCode(error) };
  }
}

/** One file can have many names: Windows and macOS ignore their case. So this compares the numbers that the disk gives its files. */
function isAmong(file: string, inputs: readonly string[]): boolean {
  const own = statSync(file, { bigint: true, throwIfNoEntry: false });
  if (!own?.isFile()) return false;
  return inputs.filter(existsSync).some((input) => {
    // Some network drives give every file the number 0.
    if (own.ino === 0n) return realpathSync.native(input) === realpathSync.native(file);
    const { dev, ino } = statSync(input, { bigint: true });
    return dev === own.dev && ino === own.ino;
  });
}

/** These names can lead to a file that the shell has opened, as in `--output /dev/stdout >> log`. */
const openStream = /^\/dev\/(?:stdout|stderr|fd\/\d+)$/;

function write(file: string, pieces: Iterable<string>): void {
  const old = statSync(file, { throwIfNoEntry: false });
  if (old === undefined) return replaceFile(file, pieces);
  if (old.isFile() && !openStream.test(file)) return replaceFile(realpathSync(file), pieces, old.mode);
  // A pipe or a device must not be replaced.
  const descriptor = openSync(file, 'a');
  try {
    for (const piece of pieces) writeFileSync(descriptor, piece);
  } finally {
    closeSync(descriptor);
  }
}
