import { describe, expect, it } from 'vitest';
import { processId, type StepIndex } from '../../../engine/kernel/ids';
import { slice } from '../../../engine/kernel/vector';
import type { Registry } from '../../../engine/runs/registry';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { form } from '../../../protocols/zookeeper/explain/dialect/form';
import { isChanged } from '../../player/branches/branches';
import { createPlayer } from '../../player/create-player';
import { entry, stillClock } from '../../player/player-fixture';
import { sourceOf } from '../../player/source-fixture';
import { answersFor, formerRun, runOfBranch, runOfScenario, sameRunIn } from './second-run';

const story = sourceOf(
  'story',
  '---\ntitle: {en: "A story"}\nservers: 3\nseed: 7\nconfig: {tickTime: 1000}\n---\nrun settled\ncrash leader\nrun settled\n',
);
const registry: Registry = { entries: [entry], scenarios: [story] };
const workshop = { registry, clock: stillClock() };
const offer = { entry, form };
const begin = () => createPlayer(registry, stillClock());
type Run = ReturnType<typeof begin>;
const stepsOf = (run: Run) => [...slice(currentTrace(run.getState()).steps)];
const deedsOf = (run: Run) => [...slice(currentTrace(run.getState()).interventions)];

/** Opens the same run with some answers changed. */
function repeated(first: Run, answers: Parameters<typeof sameRunIn>[1] = {}): Run {
  const source = sameRunIn(offer, answers, first.getState(), registry);
  const made = source === null ? null : runOfScenario(source, workshop, first.getState());
  if (!made?.ok) throw new Error('it can be opened');
  return made.run;
}

describe('a run in another setup', () => {
  it('keeps values that the form does not contain', () => {
    const text = '---\nservers: 3\ndisks:\n  S1: {log: [1.1..1.3]}\n---\nrun settled\n';
    const source = sourceOf('history', text);
    const first = createPlayer({ entries: [entry], scenarios: [source] }, stillClock());
    const other = sameRunIn(offer, { seed: '9' }, first.getState(), { entries: [entry], scenarios: [source] });
    const made = other === null ? null : runOfScenario(other, workshop, first.getState());
    if (!made?.ok) throw new Error('it can be opened');
    expect(currentTrace(made.run.getState()).setup.seed).toBe(9);
    expect(currentTrace(made.run.getState()).setup.processes).toEqual(currentTrace(first.getState()).setup.processes);
  });

  it('has neither the summary nor the notes of the original', () => {
    const source = sourceOf('noted', '---\nservers: 3\nsummary: S3 wins.\n---\nrun settled\nnote "S3 leads."\n');
    const own = { entries: [entry], scenarios: [source] };
    const first = createPlayer(own, stillClock()).getState();
    const { run } = runOfScenario(sameRunIn(offer, { servers: '5' }, first, own), workshop, first);
    expect(first).toMatchObject({ summary: 'S3 wins.', notes: [{}] });
    expect(run.getState()).toMatchObject({ summary: '', notes: [] });
  });

  it('starts with the values of the current setup', () => {
    const answers = answersFor(offer, begin().getState());
    expect(answers).toMatchObject({ servers: '3', seed: '7', 'config.tickTime': '1000', 'timing.latency': '1ms..5ms' });
  });

  it('is the same run if the setup is the same', () => {
    const first = begin();
    const second = repeated(first);
    expect(second.getState().scenario.parts.lines).toEqual(story.parts.lines);
    expect(stepsOf(second)).toEqual(stepsOf(first));
    expect(second.getState().title).toBe('A story');
  });

  it('uses the changed values, and waits for the same events', () => {
    const first = begin();
    const second = repeated(first, { 'timing.latency': '20ms..30ms', seed: '8' });
    expect(currentTrace(second.getState()).setup).toMatchObject({ seed: 8, timing: { latency: [20_000, 30_000] } });
    expect(second.getState().title).toBe('A story (latency 20ms..30ms, seed 8)');
    expect(deedsOf(second).map(({ act }) => act.type)).toEqual(['crash']);
  });

  it('repeats the acts of the user at the same instants', () => {
    const first = begin();
    first.getState().toEnd();
    first.getState().command('run 50ms');
    first.getState().act({ type: 'pause', process: processId(1) });
    const second = repeated(first);
    expect(second.getState().scenario.parts.lines.slice(-2)).toEqual(['run 50ms', 'pause S1']);
    expect(deedsOf(second)).toEqual(deedsOf(first));
  });

  it('repeats a branch of the scenario at the same instants', () => {
    const first = begin();
    first.getState().seekStep(12 as StepIndex);
    first.getState().act({ type: 'crash', process: processId(2) });
    const second = repeated(first);
    expect(second.getState().scenario.parts.lines.at(-1)).toMatch(/^(crash S2|run .*)$/);
    expect(deedsOf(second)).toEqual(deedsOf(first));
  });

  it('does not open with invalid answers', () => {
    const first = begin();
    expect(sameRunIn(offer, { servers: 'many' }, first.getState(), registry)).toBeNull();
  });
});

it('another branch opens as a second run with all branches, and without undo', () => {
  const first = begin();
  first.getState().seekStep(12 as StepIndex);
  first.getState().act({ type: 'crash', process: processId(2) });
  const second = runOfBranch(first.getState(), 0, workshop);
  expect(second.getState().branches).toEqual(first.getState().branches);
  expect(second.getState().branch).toBe(0);
  expect(second.getState().undoable).toEqual([]);
  second.getState().act({ type: 'pause', process: processId(1) });
  expect(first.getState().branches).toHaveLength(2);
  expect(second.getState().branches).toHaveLength(3);
  expect(lastStep(currentTrace(second.getState()))).toBe(second.getState().step);
});

it('the original run lacks an act at its end, which has started no branch', () => {
  const first = begin();
  expect(isChanged(first.getState())).toBe(false);
  first.getState().toEnd();
  first.getState().command('crash leader');
  expect(first.getState().branches).toHaveLength(1);
  expect(isChanged(first.getState())).toBe(true);
  const { branches, branch } = formerRun(first.getState(), workshop).getState();
  expect(branch).toBe(0);
  expect(branches.map(({ trace }) => trace.interventions.length)).toEqual([
    deedsOf(first).length - 1,
    deedsOf(first).length,
  ]);
});

it('the former run of a branch is the one that it has left, not the first', () => {
  const first = begin();
  first.getState().toStart();
  for (const name of ['S1', 'S2']) {
    first.getState().stepForward();
    first.getState().command(`isolate ${name}`);
    first.getState().command('run 1s');
    first.getState().stepBack();
    first.getState().stepBack();
  }
  expect([first.getState().branch, formerRun(first.getState(), workshop).getState().branch]).toEqual([2, 1]);
});

it('a scenario with a mistake is reported', () => {
  const made = runOfScenario(sourceOf('broken', '---\nservers: many\n---\n'), workshop, begin().getState());
  expect(made).toMatchObject({ ok: false, problem: { place: { file: 'broken' } } });
});
