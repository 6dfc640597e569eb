import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { answerTo } from '../command-line';

const folder = mkdtempSync(join(tmpdir(), 'ensemble-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function ensemble(command, text, ...options) {
  writeFileSync(join(folder, 'cluster.txt'), text);
  const { status, output, errors } = await answerTo([command, join(folder, 'cluster.txt'), ...options]);
  return { status, output, errors: errors.join('\n') };
}

const cluster = (fields, commands = '') => `---\n{${fields}}\n---\n${commands}`;
const raft = cluster('protocol: raft, servers: 5');

describe('ensemble check --forget', () => {
  it('searches a small cluster, says so, and prints a scenario that plays', async () => {
    const { status, output, errors } = await ensemble('check', raft, '--forget', 'vote');
    expect(status).toBe(1);
    expect(output).toMatch(/\nforget S\d vote\n.*expect invariant election-safety broken\n$/s);
    expect(errors).toMatch(/a small cluster.*Processes: S1, S2, S3\..*can also lose its vote/s);
    expect(await ensemble('run', output)).toMatchObject({ status: 0, errors: '' });
  });

  it('keeps the cluster and the requests of the file if there is another option', async () => {
    const twice = cluster('protocol: paxos, proposers: 1, learners: 0', 'P1 propose x\nP1 propose y\n');
    const options = ['--forget', 'ballot', '--rounds', '1'];
    const never = await ensemble('check', twice, ...options);
    expect(never.status).toBe(0);
    expect(never.output).toMatch(/1 crash, 1 restart.*can also lose its ballot.*Other losses on a disk/s);
    const { status, output } = await ensemble('check', twice, ...options, '--copies', '1', '--format', 'json');
    expect([status, JSON.parse(output)]).toMatchObject([1, { finding: 'found', what: 'one-value-chosen' }]);
  });

  it('empties a disk', async () => {
    const { status, output } = await ensemble('check', cluster('protocol: two-phase-commit'), '--forget', 'disk');
    expect([status, output]).toEqual([1, expect.stringContaining('\nwipe C\n')]);
  });

  it.each([
    [raft, ['promise'], 'promise is not one of vote, entry, disk'],
    [raft, ['constructor'], 'constructor is not one of'],
    [raft, ['vote', '--crashes', '0'], 'needs a crash'],
    [raft, ['vote', '--trial'], 'leave out --forget'],
    [raft, ['vote', '--reach', 'S2 leader'], 'leave out --forget'],
    [cluster('servers: 3'), ['disk'], 'ensemble run running-empty-disk'],
    [cluster('protocol: multi-paxos'), ['disk'], 'no search for multi-paxos'],
  ])('refuses what it cannot search: %#', async (text, options, why) => {
    const answer = await ensemble('check', text, '--forget', ...options);
    expect(answer).toMatchObject({ status: 2, output: '', errors: expect.stringContaining(why) });
  });
});
