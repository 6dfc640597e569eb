import { describe, expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { sourceOf } from '../../state/player/source-fixture';
import { openScenario } from './opening';
import { crashPointRules, liveRules, newClusterRules, runToRest, scenarioRules } from './run-to-rest';
import { finish } from './work';

function stopped(setup, commands, rulesFor) {
  const text = `---\n{${setup}}\n---\n${commands.replaceAll('; ', '\n')}\n`;
  const { trace, entry, problem } = openScenario(sourceOf('run', text), { entries });
  expect(problem).toBeNull();
  const end = finish(runToRest(trace, entry, rulesFor(trace)));
  return { ...end, added: end.trace.steps.length - trace.steps.length };
}

const raft = 'protocol: raft, servers: 3';
const slowRaft = `${raft}, timing: {latency: 300ms}`;

describe('a run is over', () => {
  it('once only heartbeats remain', () => {
    const { reason, trace } = stopped(raft, 'run settled; crash leader', scenarioRules);
    expect([reason, trace.head.world.now < 1_000_000]).toEqual(['atRest', true]);
  });

  it('once everything waits for the user', () => {
    expect(stopped(raft, 'run settled; by hand; crash leader', liveRules).reason).toBe('atRest');
  });

  it('in Play after three failed rounds, but in a scenario only at its limit', () => {
    expect(stopped(slowRaft, '', liveRules).reason).toBe('failedRounds');
    expect(stopped(slowRaft, '', newClusterRules).reason).toBe('failedRounds');
    expect(stopped(slowRaft, '', scenarioRules)).toMatchObject({ reason: 'tooManySteps', added: 1590 });
  });

  it('if no event is due in time', () => {
    const rules = (trace) => ({ ...scenarioRules(trace), until: 100_000 });
    expect(stopped(raft, '', rules).reason).toBe('nothingDue');
  });

  it('if the protocol knows that its retries cannot succeed', () => {
    const lonely = 'run settled; crash S1; crash S2; run 2s; isolate S3';
    for (const rules of [liveRules, crashPointRules])
      expect(stopped(raft, lonely, rules)).toMatchObject({ reason: 'retriesInVain', added: 8 });
  });

  it('only after a timer that the user has moved', () => {
    const fired = stopped(raft, 'run settled; timer S2 electionTimeout in 10ms', scenarioRules);
    expect([fired.reason, fired.added > 0]).toEqual(['atRest', true]);
  });
});
