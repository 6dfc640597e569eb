import { readFileSync } from 'node:fs';
import Ajv2020 from 'ajv/dist/2020.js';
import { describe, expect, it } from 'vitest';
import { slice } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { writeFacts } from '../../../engine/trace-formats/write-facts';
import { scriptOf } from '../../shared/test/script';
import { raftEntry } from '../entries';

const file = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const page = file('../../../../docs/reference/raft.md');
const [example = ''] = Array.from(page.matchAll(/^```scenario\n([\s\S]*?)^```$/gm), ([, text = '']) => text);
const performed = perform(scriptOf(example, [raftEntry]));
const { trace } = performed;
const { dialect, protocol } = raftEntry;

describe('the words of Raft', () => {
  it('work in the example', () => {
    const { refused, unreached, failedExpectations, brokenInvariants } = performed;
    const failed = failedExpectations.map(({ command, outcome }) => [command.text, outcome]);
    expect({ refused, unreached, failed, brokenInvariants }).toEqual({
      ...{ refused: null, unreached: null, failed: [], brokenInvariants: [] },
    });
  });

  it.each([...dialect.requests, ...dialect.expectations])('include $form', ({ form }) => {
    expect(page).toContain(`| \`${form.replaceAll('|', '\\|')}\` |`);
  });

  it.each(protocol.milestones)('include the milestone %s', (milestone) => expect(page).toContain(`\`${milestone}\``));

  it('can be written and read again', () => {
    const again = dialect.readSetup(dialect.writeSetup(trace.setup));
    expect(again).toEqual({ ok: true, value: trace.setup });
    for (const { request } of slice(trace.head.world.requests))
      expect(dialect.readRequest(dialect.writeRequest(request).split(' '))).toEqual({ ok: true, value: request });
  });
});

it('the log of a server says which entries it has confirmed', () => {
  const { world } = trace.head;
  const logs = world.processes.map((server) => raftEntry.portrait.process(server, world).log);
  expect(logs.flat().filter(({ where, acked }) => where === 'disk' && acked).length).toBeGreaterThan(3);
  for (const { where, acked } of logs.flat()) expect(acked).toBe(where === 'disk');
});

it('the log names an entry by its index and its term', () => {
  const [server] = trace.head.world.processes;
  const { log } = raftEntry.portrait.process(server as NonNullable<typeof server>, trace.head.world);
  expect(log.slice(0, 2).map(({ label }) => label)).toEqual(['3, term 2', '4, term 4']);
});

describe('the facts of Raft', () => {
  const validate = new Ajv2020({ strict: true, allErrors: true, allowUnionTypes: true }).compile(
    JSON.parse(file('../../../../public/schema/raft-facts-1.json')),
  );
  const facts = JSON.parse(writeFacts(trace, raftEntry));

  it('match their schema', () => {
    validate(facts);
    expect(validate.errors ?? []).toEqual([]);
    expect(facts.servers[2]).toMatchObject({ name: 'S3', status: 'up', votedFor: expect.anything() });
    expect(facts.servers[2].sessions).toEqual([{ client: 'C1', number: 1, value: '1' }]);
  });

  it.each([
    { ...facts, servers: [{}] },
    { ...facts, more: 1 },
  ])('do not match it if they are wrong', (data) => expect(validate(data)).toBe(false));
});

it('a disk can say null for no vote, as the facts do', () => {
  const { setup } = scriptOf('---\nprotocol: raft\ndisks: {S1: {term: 1, votedFor: null}}\n---\n', [raftEntry]);
  expect(setup.processes[0]?.stable).toMatchObject({ term: 1, votedFor: null });
});
