import { expect, it } from 'vitest';
import { entries } from '../../../cli/entries';
import { createTranslator } from '../../../engine/i18n/translator';
import { toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from './script';

/** What the page says about each step of a run. */
function narrated(text: string): readonly string[] {
  const script = scriptOf(text, entries);
  const { trace } = perform(script);
  const translate = createTranslator('en');
  const said = toArray(trace.steps).flatMap((step) => script.entry.portrait.narrate(trace, step));
  return said.map(({ id, values }) => translate(id, values));
}

const cases = [
  ['raft', 'S1 set x 1', 'S1 does not lead, and knows no leader.'],
  ['multi-paxos', 'S1 propose x', 'S1 does not lead, and knows no leader.'],
  ['two-phase-commit', 'P1 begin\nrun 1s', 'P1 was never asked, so it aborts.'],
] as const;
const present = cases.filter(([id]) => entries.some(({ protocol }) => protocol.id === id));

it.each(present)('a step of %s names nobody if there is nobody to name', (protocol, commands, expected) => {
  const texts = narrated(`---\nprotocol: ${protocol}\n---\nrun 1ms\n${commands}`);
  expect(texts).toContain(expected);
  expect(texts.filter((text) => text.includes('–'))).toEqual([]);
});

it('a cut in one direction is not a cut in both', () => {
  const front = `---\nprotocol: ${entries[0]?.protocol.id}\n---\nrun 1ms\n`;
  const [a, b] = scriptOf(front, entries).setup.processes.map(({ name }) => name);
  const texts = narrated(`${front}cut ${a} -> ${b}\ncut ${a} ${b}`);
  expect(texts).toContain(`You cut the network from ${a} to ${b}.`);
  expect(texts).toContain(`You cut the network between ${a} and ${b}.`);
});
