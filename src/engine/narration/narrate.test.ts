import { describe, expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { sourceOf } from '../../state/player/source-fixture';
import { createTranslator } from '../i18n/translator';
import { toArray } from '../kernel/vector';
import { foresee } from '../runs/foresee';
import { openScenario } from '../runs/opening';
import { liveRules } from '../runs/run-to-rest';
import { lastStep } from '../runs/timeline';
import { narrate } from './narrate';
import { plainOptions } from './narration';

const t = createTranslator('en');

function narrated(setup, commands, options = {}) {
  const text = `---\n{${setup}}\n---\n${commands.replaceAll('; ', '\n')}\n`;
  const { trace: script, entry, notes, problem } = openScenario(sourceOf('run', text), { entries });
  expect(problem).toBeNull();
  const trace = foresee(script, entry, liveRules);
  const narration = narrate(trace, entry, { ...plainOptions('en', lastStep(script)), notes, ...options });
  return { ...narration, scenes: toArray(narration.everyStep.telling.scenes), end: lastStep(trace) };
}

const by = (pass, scenes) => scenes.filter(({ writtenBy }) => writtenBy === pass).map(({ claim }) => t(claim.says));
const raft = 'protocol: raft, servers: 3';

describe('a scene names the pass that has written', () => {
  it('a claim of the protocol, and a note in its place', () => {
    const { scenes } = narrated(raft, 'run settled; note "Look here."; crash leader');
    expect(by('withNotes', scenes)).toEqual(['Look here.']);
    expect(by('speak', scenes)).toHaveLength(scenes.length - 1);
  });

  it('a choice of the user, which it leaves out if the scenario has made it', () => {
    const commands = 'run settled; by hand; timer leader heartbeat in 0ms';
    expect(by('choiceClaim', narrated(raft, commands, { sharedUntil: -1 }).scenes)).toHaveLength(1);
    expect(by('choiceClaim', narrated(raft, commands).scenes)).toEqual([]);
  });

  it('the cause of a timeout', () => {
    const { scenes } = narrated(`${raft}, timing: {latency: 300ms}`, '');
    expect(by('withTimeoutCause', scenes).at(-1)).toBe('So far, the cluster has no lasting leader.');
  });

  it('a wait', () => {
    const { scenes } = narrated(raft, 'run settled; crash S2; crash S3');
    expect(by('tellWaiting', scenes)).not.toEqual([]);
  });

  it('the opening of a tab, and its invitation', () => {
    const tab = { isTabRun: true, untouchedTab: { victim: null } };
    const { quick, restingAt, end } = narrated(raft, 'run settled; leader set x 1; run settled', tab);
    const { keys } = quick();
    expect(by('withOpeningLines', keys).at(-1)).toBe('A majority has confirmed x = 1, so it is committed.');
    const touched = narrated(raft, 'run settled; leader set x 1; run settled', { isTabRun: true }).quick();
    expect(by('tabOpening', touched.keys)).toHaveLength(1);
    expect(by('withOpeningLines', touched.keys)).toEqual([]);
    expect(by('invitationScene', [restingAt(keys.at(-1), end)])).toEqual(['Your turn: kill the leader.']);
  });

  it('a key sentence, unless it only drops the reason', () => {
    const { keys } = narrated(raft, 'run settled; crash leader').quick();
    expect(by('keyScenes', keys)).toContainEqual(expect.stringContaining('timed out first'));
    expect(by('speak', keys)).toContainEqual(expect.stringContaining('dies'));
  });
});

describe('the last sentence', () => {
  const followerDies = 'run settled; crash S2';

  it('says how the cluster stands after an act of the user, as the same object each time', () => {
    const { scenes, restingAt, end } = narrated(raft, followerDies, { hasActed: true });
    expect(by('conclusionOf', [restingAt(scenes.at(-1), end)])).toEqual([expect.stringContaining('leads')]);
    expect(restingAt(scenes.at(-1), end)).toBe(restingAt(scenes.at(-1), end));
  });

  it('is the same whoever has acted, and at both paces', () => {
    const commands = 'run settled; leader set x 1; run settled; crash leader';
    const [own, imported] = [narrated(raft, commands, { hasActed: true }), narrated(raft, commands)];
    const { claim } = own.restingAt(own.scenes.at(-1), own.end);
    expect(imported.restingAt(imported.scenes.at(-1), own.end).claim).toEqual(claim);
    expect(own.restingAt(own.quick().keys.at(-1), own.end).claim).toEqual(claim);
  });

  it('is the closing note of a scenario', () => {
    const { scenes, restingAt, end } = narrated(raft, `${followerDies}; run settled; note "Look here."`);
    expect(t(restingAt(scenes.at(-1), end).claim.says)).toBe('Look here.');
  });
});

describe('the last sentence after a disk has lost something', () => {
  function ending(setup, commands) {
    const { scenes, restingAt, end } = narrated(setup, `run settled; ${commands}`, { hasActed: true });
    const { says, survived } = restingAt(scenes.at(-1), end).claim;
    return survived && [t(says), survived.kind, survived.what];
  }
  const commit = 'protocol: two-phase-commit';

  it('says that there is no harm so far, and knows the loss', () => {
    expect(ending(raft, 'forget S2 vote; start S2')).toEqual(['No harm so far.', 'server', 'vote']);
    expect(ending('servers: 3', 'wipe S1; run 1s; start S1')).toEqual(['No harm so far.', 'participant', 'disk']);
    expect(ending(commit, 'wipe C; start C')).toEqual(['No harm so far.', 'coordinator', 'disk']);
  });

  it.each([
    ['the server is not back', raft, 'forget S2 vote'],
    ['the user has gone on', raft, 'forget S2 vote; start S2; run settled; crash S3'],
    ['a property is broken', commit, 'C transfer 10; run until decided C; wipe C; start C'],
    ['a rule is off', `${raft}, rules: {vote-on-disk: off}`, 'wipe S2; start S2'],
    ['nothing can show the harm', 'protocol: multi-paxos', 'wipe S2; start S2'],
  ])('does not if %s', (_, setup, commands) => expect(ending(setup, commands)).toBeUndefined());
});
