import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shareOf } from '../../../../../test/share';
import { childPath, hasParentPath, isSpecialPath, namesOnPath, parentPath, pathProblem, znodeName } from './znode-path';

describe('what is wrong with a path', () => {
  it.each([
    '/',
    '/a',
    '/a/b',
    '/.a',
    '/a.',
    '/a..',
    '/...',
    '/..a',
    '/a/...',
    '/x y',
    '/é',
    '/x\\y',
    '/\ud7ff',
    '/\uf900',
    '/\uffef',
  ])('nothing: %j', (path) => {
    expect(pathProblem(path)).toBeNull();
  });

  it.each([
    ['', 'empty', 0],
    ['a', 'notAbsolute', 0],
    ['//', 'trailingSlash', 1],
    ['/a/', 'trailingSlash', 2],
    ['/a\0b', 'nullCharacter', 2],
    ['//a', 'emptyName', 1],
    ['/a//b', 'emptyName', 3],
    ['/.', 'relativeName', 1],
    ['/..', 'relativeName', 2],
    ['/./a', 'relativeName', 1],
    ['/a/../b', 'relativeName', 4],
    ['/a\u0001', 'invalidCharacter', 2],
    ['/a\u001f', 'invalidCharacter', 2],
    ['/a\u007f', 'invalidCharacter', 2],
    ['/\u009fa', 'invalidCharacter', 1],
    ['/\ud800', 'invalidCharacter', 1],
    ['/a\u{1f600}', 'invalidCharacter', 2],
    ['/\uf8ff', 'invalidCharacter', 1],
    ['/\ufff0', 'invalidCharacter', 1],
    ['/\uffff', 'invalidCharacter', 1],
  ])('%j', (path, kind, at) => {
    expect(pathProblem(path)).toEqual({ kind, at });
  });

  it('is an empty name, a dot, two dots or a forbidden character', async () => {
    const name = fc.oneof(
      fc.constantFrom('', '../protocol', '..', '...', 'a', 'a.', '.a'),
      fc.string({ unit: fc.integer({ max: 0xffff }).map((code) => String.fromCharCode(code)), maxLength: 3 }),
    );
    // The documented rule as a regular expression, to check the scan against another method.
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the rule forbids control characters.
    const good = /^(?!\.{1,2}$)[^/\0-\x1f\x7f-\x9f\ud800-\uf8ff\ufff0-\uffff]+$/;
    const property = fc.property(fc.array(name, { minLength: 1, maxLength: 4 }), (names) => {
      const path = names.map((part) => `/${part}`).join('');
      const isGood =
        path === '/' ||
        path
          .slice(1)
          .split('/')
          .every((part) => good.test(part));
      expect(pathProblem(path) === null).toBe(isGood);
    });
    await fc.assert(property, { seed: 3, numRuns: shareOf(2000) });
  });
});

describe('the path of a znode', () => {
  it.each([
    ['/a', '/', 'a'],
    ['/a/b', '/a', 'b'],
    ['/', '/', ''],
    ['//', '/', ''],
    ['/a/', '/a', ''],
    ['a/b', 'a', 'b'],
  ])('%j lies under %j as %j', (path, parent, name) => {
    expect([parentPath(path), znodeName(path)]).toEqual([parent, name]);
  });

  it('consists of the path of its parent and a name', () => {
    expect([childPath('/', 'a'), childPath('/a', 'b')]).toEqual(['/a', '/a/b']);
  });

  it('contains no names if it is the root in either form', () => {
    expect([namesOnPath('/'), namesOnPath(''), namesOnPath('/a/b'), namesOnPath('a')]).toEqual([
      [],
      [],
      ['a', 'b'],
      null,
    ]);
  });

  it('contains an empty name if it is malformed', () => {
    expect([namesOnPath('//'), namesOnPath('/a/')]).toEqual([
      ['', ''],
      ['a', ''],
    ]);
  });

  it('can have a parent only if it has a slash and no NUL', () => {
    expect([hasParentPath('/a'), hasParentPath('//'), hasParentPath('a'), hasParentPath('/a\0')]).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  it('is special for the four znodes of ZooKeeper itself, but not for their children', () => {
    expect(['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'].every(isSpecialPath)).toBe(true);
    expect(['', '/zookeeper/', '/zookeeper/quota/a', '/a'].some(isSpecialPath)).toBe(false);
  });
});
