import { expect, it } from 'vitest';
import { isLocal } from './is-local';

it('a link to this computer is local, and others are not', () => {
  const locals = ['http://localhost:5173/#a', 'http://127.0.0.1/', 'http://[::1]:80/', 'file:///page/index.html'];
  expect(locals.filter(isLocal)).toEqual(locals);
  const others = ['https://example.org/#localhost', 'http://192.168.1.4:5173/', 'https://localhost.example.org/'];
  expect(others.filter(isLocal)).toEqual([]);
});
