import { expect, it } from 'vitest';
import { mayChangeSession, promptedCommands } from './transcript';

const zk = '[zk: localhost:2181(CONNECTED) 3]';

it.each([
  [`\t${zk} ls /`, 'ls /'],
  [`${zk}gett /a`, 'gett /a'],
  ['[zkshell: 8] set /a [1]', 'set /a [1]'],
  ['[zk: [::1]:2181,zk2:2181(CONNECTING) 0] ls /', 'ls /'],
  [`12 ${zk} ${zk} ls /`, 'ls /'],
  [`> - \`${zk} ls /\` lists the root`, 'ls /'],
  ['[root@zk1 bin]# echo ruok | nc zk1 2181', 'echo ruok | nc zk1 2181'],
  ['> create /a x', 'create /a x'],
  ['> Note the version.', null],
  ['[root@zk1 bin]# ls /opt', null],
  ['$ bin/zkCli.sh', null],
  [zk, null],
  [`${zk} WATCHER::`, null],
  [`${zk} 2020-01-01 10:00:00,000 [myid:] - INFO`, null],
  [`\`${zk}\` is the prompt`, null],
  [`# ${zk} ls /`, null],
  [`set /a "${zk} x"`, null],
  ['[zk_test, zookeeper]', null],
])('the command of “%s” is %s', (line, command) => expect(promptedCommands([line])).toEqual([command]));

it('leaves “$ ls” to the shell if zkCli has its own prompt', () =>
  expect(promptedCommands(['$ ls /opt', `${zk} ls /`])).toEqual([null, 'ls /']));

const at = (number: number, command: string): string => `[zk: localhost:2181(CONNECTED) ${number}] ${command}`;

it.each([
  [[at(2, 'ls /'), 'quit', 'bin/zkCli.sh', at(0, 'ls /')]],
  [[at(2, 'ls /'), '    `quit`', at(1, 'ls /')]],
  [[at(0, 'ls /'), 'quit  # ends the session', at(0, 'ls /')]],
  [['> ls /', 'quit', 'C:\\zk\\bin>zkCli.cmd', '> ls /']],
  [[at(2, 'ls /'), at(3, 'quit'), '$ zkCli.sh', at(0, 'ls /')]],
])('opens a new session in %j', (lines) => {
  expect(promptedCommands(lines).filter((command) => command !== null)).toEqual(['ls /', 'connect', 'ls /']);
  expect(mayChangeSession(lines)).toBe(false);
});

it.each([
  [[at(2, 'ls /'), 'In a second window:', at(0, 'ls /')], true],
  [[at(0, 'ls /'), '^C', '$ bin/zkCli.sh -server zk2', at(0, 'ls /')], true],
  [['> ls /', 'quit', '> ls /'], true],
  [[at(0, 'help'), '\tquit ', at(0, 'ls /')], false],
  [[at(0, 'hlp'), '\tquit ', at(1, 'ls /')], false],
  [['$ zkCli.sh', at(0, 'ls /'), at(0, 'ls /'), 'quit'], false],
])('stays in the session in %j, and has a doubt: %s', (lines, isDoubtful) => {
  expect(promptedCommands(lines)).not.toContain('connect');
  expect(mayChangeSession(lines)).toBe(isDoubtful);
});
