import { answer } from '../src/cli/answer';
import { readArguments } from '../src/cli/arguments';
import { followProgress } from '../src/cli/progress';
import { createTranslator } from '../src/engine/i18n/translator';

/** Runs a command in this process, which is much faster than a new one. */
export async function answerTo(args: readonly string[]) {
  const request = readArguments(args);
  if (request.type === 'console') throw new Error('the console needs streams');
  const { status, output, errors } = await answer(request);
  return { status, output: [...output].join(''), errors };
}

/** All that a command says about its progress, in English. */
export async function progressOf(command: () => Promise<unknown>): Promise<readonly string[]> {
  const said = new Set<string>();
  followProgress((doing) => said.add(createTranslator('en')(doing)));
  await command().finally(() => followProgress(null));
  return [...said];
}
