import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { last } from '../../src/engine/kernel/vector';
import { foresee } from '../../src/engine/runs/foresee';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { tell } from '../../src/engine/story/telling';

/** The tone of the last headline of a shipped scenario: at the end of its story, or right after one more command. */
function toneOf(id: string, more = ''): string | undefined {
  const path = shippedScenarios().find((each) => each.id === id)?.path ?? '';
  const text = `${readFileSync(path, 'utf8')}\n${more}`;
  const read = readScript({ file: `${id}.txt`, text }, entries);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const entry = entries.find(({ protocol }) => protocol.id === read.script.setup.protocol);
  const { trace } = perform(read.script);
  return entry && last(tell(more === '' ? foresee(trace, entry) : trace, entry.story).scenes)?.claim.tone;
}

/** The tone after the next act. Nothing repairs two outcomes of one transaction, so they stay the reason of the headline. */
const cases = [
  ['rec-8-kept', 'S1', 'plain'],
  ['raft-without-newer-log-wins', 'S3', 'plain'],
  ['paxos-without-keeps-promise', 'A1', 'plain'],
  ['multi-paxos-without-finishes-votes', 'S3', 'plain'],
  ['main-book', 'P1', 'broken'],
] as const;
const ids = shippedScenarios().map(({ id }) => id);

describe('a broken property', () => {
  it.each(cases.filter(([id]) => ids.includes(id)))('is the last headline of %s', (id, name, later) => {
    expect([toneOf(id), toneOf(id, `crash ${name}`)]).toEqual(['broken', later]);
  });
});
