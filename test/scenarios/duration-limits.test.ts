import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { languages } from '../../src/engine/i18n/languages';
import { createTranslator } from '../../src/engine/i18n/translator';
import { readScript } from '../../src/engine/scenario/read-script';

const problemsIn = (text: string) => readScript({ file: 'a.txt', text }, entries).problems ?? [];

it.each([
  ['---\nprotocol: raft\nconfig: {heartbeat: 1s, electionTimeout: 50s..SPAN}\n---', '60s', '200s'],
  ['---\nprotocol: paxos\ntiming: {latency: 1ms..SPAN}\n---', '60s', '61s'],
  ['---\nprotocol: two-phase-commit\ntiming: {disk: SPAN}\n---', '60s', '2min'],
  ['---\nclients: {A: {callbacks: SPAN}}\n---', '60s', '61s'],
  ['---\nclients: {A: {timeout: SPAN}}\n---', '2147483647ms', '2147483648ms'],
  ['latency S1 S2 1ms..SPAN', '1440min', '1441min'],
  ['timer S1 tick in SPAN', '1440min', '1441min'],
  ['delay PROPOSAL by SPAN', '1440min', '1441min'],
  ['delay PROPOSAL by SPAN', '1us', '0ms'],
])('%j takes %s, and names that limit when it refuses %s', (text, limit, beyond) => {
  expect(problemsIn(text.replace('SPAN', limit))).toEqual([]);
  const problems = problemsIn(text.replace('SPAN', beyond));
  for (const language of languages) {
    const said = problems.map(({ expected }) => createTranslator(language)(expected.id, expected.values));
    expect(said).toEqual([expect.stringContaining(limit)]);
  }
});
