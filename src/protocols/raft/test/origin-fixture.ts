import assert from 'node:assert/strict';
import type { OriginStep } from '../../../engine/contract/answers';
import type { Setup } from '../../../engine/kernel/world';
import { answers } from '../explain/answers';
import { append } from '../model/log';
import type { Raft } from '../model/state';
import { grants, type Logs, receive, type Terms } from './paper-raft';
import { setupOf } from './setup-fixture';

export function setupWithLogs(logs: Logs): Setup<Raft> {
  const setup = setupOf(logs.length, {});
  const processes = setup.processes.map((server, i) => {
    const terms = logs[i] ?? [];
    const log = terms.reduce((all, term) => append(all, { term, command: { type: 'none' } }), server.stable.log);
    return { ...server, stable: { ...server.stable, term: terms.at(-1) ?? 0, log } };
  });
  return { ...setup, processes };
}

/** Throws if the terms of a Yes break a rule, or leave other logs. */
export function checkedVerdict(logs: Logs): string | undefined {
  const setup = setupWithLogs(logs);
  if (answers.impossible(setup).length > 0) return 'no';
  const origin = answers.origin?.(setup, null);
  if (origin?.verdict === 'yes') assert.deepEqual(replay(origin.steps, logs.length), logs);
  return origin?.verdict;
}

type TermFacts = { term: number; leader: string; voters: string[]; logs: Record<string, Terms> };

function replay(steps: readonly OriginStep[], servers: number): Logs {
  const disks = new Map<string, Terms>();
  const logOf = (name: string): Terms => disks.get(name) ?? [];
  let previous = 0;
  for (const { facts } of steps) {
    const { term, leader, voters, logs } = facts as TermFacts;
    const own = logOf(leader);
    assert(term > previous && 2 * new Set(voters).size > servers);
    assert(voters.every((name) => grants(logOf(name), own)));
    for (const [name, log] of Object.entries(logs)) {
      assert(log.every((each, i) => each === (own[i] ?? term)));
      disks.set(name, receive(logOf(name), log));
    }
    previous = term;
  }
  return Array.from({ length: servers }, (_, i) => logOf(`S${i + 1}`));
}
