import { describe, expect, it } from 'vitest';
import { decodeText } from './decode-text';

/** ASCII, with other bytes in hexadecimal between angle brackets. */
const bytesOf = (text: string) =>
  Buffer.concat(text.split(/[<>]/).map((part, i) => Buffer.from(part, i % 2 === 0 ? 'ascii' : 'hex')));

describe('the bytes of a file', () => {
  const text = '---\r\ntitle: 一台服务器　😀\r\n---\r\n';
  const little = (content: string) => Buffer.from(content, 'utf16le');

  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-8 with two marks and Ctrl-Z', Buffer.from(`\ufeff\ufeff${text}\u001a`)],
    ['UTF-16 with a mark', little(`\ufeff${text}`)],
    ['UTF-16 without a mark', little(text)],
    ['big-endian UTF-16 with a mark', little(`\ufeff${text}`).swap16()],
    ['big-endian UTF-16 without a mark', little(text).swap16()],
  ])('can be %s', (_, bytes) => expect(decodeText(bytes)).toEqual({ ok: true, text }));

  it.each([
    ['title: <c8fdcca8b7fecef1c6f7>', 'title: 三台服务器'],
    ['create /a "<c4e3bac3>"', 'create /a "你好"'],
    ['servers<a3ba>3', 'servers：3'],
    ['# S1<cac7>leader', '# S1是leader'],
    ['"<cdf5f6ce86b4>"', '"王鑫喆"'],
    ['Raft<d3eb>Paxos', 'Raft与Paxos'],
    ['Caf<a8a6>', 'Café'],
  ])('can be GBK: %s', (bytes, meant) => expect(decodeText(bytesOf(bytes))).toEqual({ ok: true, text: meant }));

  it.each([
    ['M<fc>ller', 'Müller'],
    ['Gr<f6df>e', 'Größe'],
    ['elei<e7e3>o', 'eleição'],
    ['it<92>s', 'it’s'],
    ['<93>caf<e994> <96> 5<a080>', '“café” – 5\u00a0€'],
    ['<a0a0>seed: 1', '\u00a0\u00a0seed: 1'],
  ])('can be Windows-1252: %s', (bytes, meant) =>
    expect(decodeText(bytesOf(bytes))).toEqual({ ok: true, text: meant }),
  );

  it.each([
    ['fit both GBK and Windows-1252', 'a\nELEI<c7c3>O'],
    ['are Big5', 'a\n<a454a578a6f8aa41beb9>'],
    ['are Shift JIS', 'a\n<82b182f182c982bf82cd>'],
    ['are EUC-KR', 'a\n<b8aeb4f5b0a1c1d7c0b8b8e9b3b2c0babcadb9f6b5e9c0ccbbf5b7cebfeebcb1b0c5b8a6bdc3c0dbc7d5b4cfb4d9>'],
    ['are Windows-1251', 'a\n<cff0e8e2e5f2> <ece8f0> '],
    ['are UTF-8 with a damaged character', '<e4b889e58fb0e69c8d>\n<e58a> '],
  ])('are refused with their line if they %s', (_, bytes) =>
    expect(decodeText(bytesOf(bytes))).toEqual({ ok: false, reason: 'unclear', line: 2 }),
  );

  it.each(['<89>PNG<0d0a1a0a0000000d>IHDR<0000>', 'PK<0304140000000800>', '<fffe0000>a<000000>'])(
    'are no text: %s',
    (bytes) => expect(decodeText(bytesOf(bytes))).toMatchObject({ ok: false, reason: 'binary' }),
  );
});
