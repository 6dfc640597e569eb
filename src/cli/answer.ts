import { createTranslator } from '../engine/i18n/translator';
import { provideSandbox } from '../engine/kernel/decision';
import { printable, printableLine } from '../engine/text/printable';
import { engineVersion } from '../engine/trace-formats/version';
import type { Request } from './arguments';
import type { Answer, Terminal } from './contract';
import { loadTexts } from './load-texts';
import { withOutputFile } from './output-file';
import { refuse } from './refuse';
import { sandbox } from './sandbox';

/** Runs any command. It loads only the code, the protocols and the texts that this request needs. */
export async function answer(request: Request, terminal: Partial<Terminal> = {}): Promise<Answer> {
  await loadTexts(request.language);
  provideSandbox(sandbox);
  const { errors, ...answered } = await withOutputFile(request, async () => {
    const { output, ...rest } = await carryOut(request, terminal);
    return { ...rest, output: Array.isArray(output) ? output.map(printable) : eachPrintable(output) };
  });
  return { ...answered, errors: errors.map(printableLine) };
}

/** Titles and data come from files, and must not control the terminal. A file of `--output` can be shown there later. */
function* eachPrintable(pieces: Iterable<string>): Generator<string> {
  for (const piece of pieces) yield printable(piece);
}

async function carryOut(request: Request, terminal: Partial<Terminal>): Promise<Answer> {
  switch (request.type) {
    case 'misuse':
      return refuse(request.language, request.id, request);
    case 'help':
      return done(`${createTranslator(request.language)('cli.help')}\n`);
    case 'version':
      return done(`${createTranslator(request.language)('cli.version', { version: engineVersion })}\n`);
    case 'list':
      return done(await (await import('./list')).listText(request.language));
    case 'coverage':
      return done((await import('./coverage')).coverageText(request.language));
    case 'ask':
      return (await import('./ask')).ask(request);
    case 'lesson':
      return (await import('./lesson')).lesson(request);
    case 'find':
      return (await import('./find')).find(request);
    case 'explain':
      return (await import('./explain')).explain(request);
    case 'rule':
      return (await import('./rule')).rule(request);
    case 'history':
      return (await import('./history')).history(request);
    case 'grade':
      return (await import('./grade')).grade(request);
    case 'logs':
      return (await import('./logs')).logs(request, () => terminal.input ?? process.stdin);
    case 'run':
      return (await import('./run')).run(request);
    case 'replay':
      return (await import('./replay')).replay(request);
    case 'check':
      return (await import('./check')).check(request);
    case 'experiment':
      return (await import('./experiment')).experiment(request);
    case 'serve':
      return (await import('./serve')).serve(request);
    case 'site':
      return (await import('./site')).site(request);
    case 'pack':
      return (await import('./pack/pack')).pack(request);
    case 'console': {
      const { input = process.stdin, output = process.stdout, errors = process.stderr } = terminal;
      return (await import('./console')).runConsole(request, { input, output, errors });
    }
  }
}

const done = (text: string): Answer => ({ status: 0, output: [text], errors: [] });
