import { describe, expect, it } from 'vitest';
import { createTranslator, hasText } from '../../../engine/i18n/translator';
import { readScript } from '../../../engine/scenario/read-script';
import { serviceEntry } from '../entries';

/** The first mistake in a scenario: its line, the rest of that line from its column on, what was found, and what was expected. */
function mistakeIn(front: readonly string[], command: string) {
  const lines = ['---', ...front, '---', command];
  const read = readScript({ file: 'a.txt', text: lines.join('\n') }, [serviceEntry]);
  const [problem] = read.ok ? [] : read.problems;
  if (problem === undefined) throw new Error('the scenario has a mistake');
  const { line, column, found, expected } = problem;
  expect([expected.id, hasText('en', expected.id) && hasText('zh-CN', expected.id)]).toEqual([expected.id, true]);
  return { line, rest: lines[line - 1]?.slice(column - 1), found, expected: createTranslator('en')(expected) };
}

/** `^` marks the place of the mistake. */
const parted = (marked: string) => ({ text: marked.replace('^', ''), rest: marked.split('^')[1] });

describe('a mistake is reported with its place and with what was expected', () => {
  it.each([
    ['clients: ^21', '20'],
    ['clients: {^alice: {}}', 'up to three capitals'],
    ['clients: {^S9: {}}', 'keyword'],
    ['clients: {A: {^timeuot: 4s}}', 'timeout'],
    ['clients: {A: {timeout: ^soon}}', 'ms'],
    ['clients: {A: {servers: ^[S9]}}', 'S1, S2'],
    ['clients: {A: {chroot: ^app}}', 'path'],
    ['clients: {A: {ip: ^10.0.0}}', 'IPv4'],
    ['clients: {A: {certificate: ^ann}}', 'CN=ann'],
    ['clients: {A: {listeners: ^kazoo}}', 'zkclient, curator'],
    ['znodes: {^a: x}', 'path'],
    ['znodes: {^/a/: x}', 'path'],
    ['znodes: {^/zookeeper/a: x}', 'path'],
    ['znodes: {/a: {acl: ^everyone}}', 'world:anyone:r'],
    ['znodes: {/a: {children: ^20001}}', '20'],
    ['spares: ^[S1]', 'once'],
    ['config: {^maxSesionTimeout: 1}', 'maxSessionTimeout'],
    ['config: {minSessionTimeout: ^9, maxSessionTimeout: 8}', '8'],
    ['config: {readOnlyMode: ^maybe}', 'on'],
    ['config: {superDigest: ^secret}', 'a user and a hash'],
    ['config: {whitelist: [srvr, ^help]}', 'ruok'],
    ['rules: {^no-such-rule: off}', 'only-owner-writes'],
    ['programs: {^1st: end}', 'name of a recipe'],
  ])('%s', (marked, expected) => {
    const { text, rest } = parted(marked);
    expect(mistakeIn([text], '')).toMatchObject({ line: 2, rest, expected: expect.stringContaining(expected) });
  });

  it.each([
    ['C1 ^craete /a', 'create'],
    ['C1 create ^-x /a', '-e'],
    ['C1 create^', 'path'],
    ['C1 multi ^create -e -c /a', 'only get and ls'],
    ['C1 create -t ^soon /a', 'whole number'],
    ['C1 multi ^create /a x everyone', 'only get and ls'],
    ['C1 set /a x -v^', 'a value after -v'],
    ['C1 get /a ^/b', 'end'],
    ['C1 addWatch -m ^ONCE /a', 'PERSISTENT'],
    ['C1 multi create /m ^1; set /a q -v 0', 'with “ ; ” between'],
    ['C1 multi set /a x ; ^get /a', 'only get and ls'],
    ['C1 multi set /a x ; delete /a ^one', 'whole number'],
    ['C1 reconfig ^-members 1,2 -add 3', 'either -members'],
    ['C1 reconfig -add ^9 -s', 'S1, S2'],
    ['C1 connect ^S9 -session 0x1', 'S1, S2'],
    ['C1 connect -session ^12', 'hexadecimal'],
    ['C1 recipe ^mutex', 'herd-lock'],
    ['C1 recipe master /m ^more', 'end'],
    ['expect C1 ^feels fine', 'session'],
    ['expect C1 session ^gone', 'expired'],
    ['expect C1 event ^Deleted /a', 'NodeDeleted'],
    ['expect C1 connected ^C2', 'server'],
    ['expect history ^fine', 'linearizable'],
  ])('%s', (marked, expected) => {
    const { text, rest } = parted(marked);
    const mistake = mistakeIn(['clients: 2', 'config: {reconfigEnabled: on}'], text);
    expect(mistake).toMatchObject({ line: 5, rest, expected: expect.stringContaining(expected) });
  });

  it.each([
    ['craete /a', 'craete', 'create'],
    ['get -x /a', '-x', '-w'],
    ['connect', 'connect', 'create'],
    ['goto nowhere', 'nowhere', 'a label'],
    ['if $error start', 'if $error start', 'if TEST goto LABEL'],
    ['get $paht', '$paht', '$error'],
    ['1st = ls /', '1st', 'variable'],
    ['takes path', 'path', 'path=/lock'],
    ['on error goto start', 'on error goto start', 'on expired goto LABEL'],
    ['sleep long', 'long', 'ms'],
    ['hold mutex /a', 'mutex', 'lock, shared'],
  ])('in a recipe: %s', (line, word, expected) => {
    const mistake = mistakeIn(['programs:', '  own: |', '    start:', `    ${line}`], '');
    expect(mistake).toMatchObject({ line: 3, found: `${line} → ${word}`, expected: expect.stringContaining(expected) });
  });
});
