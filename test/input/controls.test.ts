import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { answer } from '../../src/cli/answer';
import { readArguments } from '../../src/cli/arguments';
import { folderWith } from '../../src/cli/folder-fixture';
import { runFormats } from '../../src/engine/trace-formats/write-run';
import { writeMarkup } from '../../src/features/share/pictures/svg-node';
import { answerTo } from '../command-line';

const file = (name: string): string => join(import.meta.dirname, 'files', name);
const controlsIn = ({ output, errors }) => [output, ...errors].join('\n').match(/(?![\t\n]|\r\n)\p{Cc}/gu) ?? [];

describe('control characters', () => {
  it.each(['transcript', 'svg', ...Object.keys(runFormats)])(
    'of titles and data do not reach the terminal in %s',
    async (format) => {
      for (const name of ['escape-in-title.txt', 'escape-in-data.txt']) {
        const answered = await answerTo(['run', file(name), '--format', format]);
        expect([answered.output.length > 0, controlsIn(answered)]).toEqual([true, []]);
      }
    },
  );

  it('stay in the data of JSON', async () => {
    const { output } = await answerTo(['run', file('escape-in-data.txt'), '--format', 'trace']);
    expect(JSON.parse(output).setup.znodes['/z']).toBe('\u001b[2J\u001b]0;pwned\u0007\u009b31m');
    expect(await answerTo(['replay', join(folderWith({ a: output }), 'a')])).toMatchObject({ status: 0 });
  });

  it('of a student cannot add a line to the report', async () => {
    const graded = await answerTo(['grade', file('assignment-one-task.json'), file('escape-in-answers.json')]);
    expect([controlsIn(graded), graded.output.trimEnd().split('\n').length]).toEqual([[], 2]);
  });

  it('are escaped in an error', async () =>
    expect((await answerTo(['run', 'a\u001b\nb'])).errors).toEqual([expect.stringContaining('a\\u001b\\u000ab')]));

  it('do not break a picture, and neither does half of a pair', () =>
    expect(writeMarkup({ name: 'text', attributes: { id: '\u0001' }, children: ['\u001b😀\ud83d\uffff'] })).toBe(
      '<text id="\ufffd">\ufffd😀\ufffd\ufffd</text>',
    ));
});

describe('the standard input of the console', () => {
  async function session(...chunks: readonly Buffer[]) {
    const [output, errors] = [new PassThrough(), new PassThrough()];
    const answered = await answer(readArguments(['console']), { input: Readable.from(chunks), output, errors });
    return {
      status: answered.status,
      output: String(output.read(output.readableLength)),
      errors: [...answered.errors, String(errors.read(errors.readableLength) ?? '')],
    };
  }
  const script = 'create /a 你好\r\nget /a';
  const wide = Buffer.from(`\ufeff${script}`, 'utf16le');

  it.each([
    ['UTF-16', [wide.subarray(0, 23), wide.subarray(23)]],
    ['GBK', [Buffer.from('create /a \xc4', 'latin1'), Buffer.from('\xe3\xba\xc3\nget /a', 'latin1')]],
  ])('can be %s', async (_, chunks) =>
    expect(await session(...chunks)).toMatchObject({ status: 0, output: expect.stringContaining('get /a\n你好\n') }),
  );

  it('is refused if it is no text', async () =>
    expect(await session(Buffer.from([0x89, 1, 2, 10]))).toMatchObject({ status: 2 }));

  it('cannot control the terminal', async () =>
    expect(controlsIn(await session(Buffer.from('\u001b[2J\u009b\n')))).toEqual([]));
});
