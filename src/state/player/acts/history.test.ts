import { beforeEach, describe, expect, it } from 'vitest';
import { processId, stepIndex } from '../../../engine/kernel/ids';
import { maxBreakpoints } from '../../../engine/runs/limits';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import type { PlayerStore } from '../contract';
import { playerOf, type StillClock, stillClock } from '../player-fixture';
import { sourceOf } from '../source-fixture';
import { longestName } from './branching';
import { canUndo, longestHistory } from './history';

let player: PlayerStore;
let clock: StillClock;
beforeEach(() => {
  clock = stillClock();
  player = playerOf('---\nservers: 3\n---\nrun settled\nrun 100ms\n', clock);
});

const state = () => player.getState();
const steps = (): number => currentTrace(state()).steps.length;
const crash = (id: number): boolean => state().act({ type: 'crash', process: processId(id) });
const branchIds = (): readonly number[] => state().branches.map(({ id }) => id);

describe('undo', () => {
  it('reverts an act, and redo repeats it', () => {
    state().toEnd();
    const before = currentTrace(state());
    const { playhead, step } = state();
    crash(3);
    state().toStart();
    state().select({ type: 'process', id: processId(3) });
    expect(steps()).toBeGreaterThan(before.steps.length);
    state().undo();
    expect(currentTrace(state())).toBe(before);
    expect([state().playhead, state().step, state().selection]).toEqual([playhead, step, null]);
    expect(state().notice).toMatchObject({ id: 'commands.undone', values: { command: 'crash S3' } });
    state().redo();
    expect(steps()).toBe(before.steps.length + 1);
    expect(state().notice).toMatchObject({ id: 'commands.redone', values: { command: 'crash S3' } });
  });

  it('lets the title speak when it returns to another run', () => {
    const before = state().scenario;
    state().open(sourceOf('other', '---\nservers: 5\n---\nrun settled\n'));
    expect(state().scenario).not.toBe(before);
    const opened = state().scenario;
    state().undo();
    expect(state()).toMatchObject({ scenario: opened, notice: { id: 'commands.nothingToUndo' } });
    state().undo('anywhere');
    expect([state().scenario, state().notice]).toEqual([before, null]);
  });

  it('outlasts a change of the language, and keeps the title in the new one', () => {
    player = playerOf('---\ntitle: {en: Three, zh-CN: 三台}\nservers: 3\n---\nrun settled\n');
    state().toEnd();
    crash(3);
    state().setManner({ language: 'zh-CN' });
    expect(state().title).toBe('三台');
    state().undo();
    expect([state().title, state().notice?.id]).toEqual(['三台', 'commands.undone']);
  });

  it('reverts a new branch, a new name and a deletion', () => {
    state().seekStep(stepIndex(10));
    crash(1);
    state().renameBranch(1, '  without S1 ');
    expect(state().branches[1]?.name).toBe('without S1');
    state().deleteBranch(1);
    expect(branchIds()).toEqual([0]);
    expect(state().step).toBe(10);
    state().undo();
    expect(state().branches[1]?.name).toBe('without S1');
    expect(state().branch).toBe(1);
    state().undo();
    expect(state().branches[1]?.name).toBe('crash S1');
    state().undo();
    expect(branchIds()).toEqual([0]);
    for (let i = 0; i < 3; i++) state().redo();
    expect(branchIds()).toEqual([0]);
    expect(state().undoable).toHaveLength(3);
  });

  it('keeps steps that became known since then', () => {
    const known = steps();
    state().seekStep(stepIndex(10));
    crash(1);
    state().chooseBranch(0);
    state().toEnd();
    for (let i = 0; i < 5; i++) state().stepForward();
    state().undo();
    expect(branchIds()).toEqual([0]);
    expect(steps()).toBe(known + 5);
  });

  it('clears redo after a new act', () => {
    state().toEnd();
    crash(3);
    state().undo();
    crash(2);
    expect(state().redoable).toEqual([]);
    state().redo();
    expect(state().notice?.id).toBe('commands.nothingToRedo');
  });

  it('has a limit', () => {
    for (let i = 0; i <= longestHistory; i++) state().renameBranch(0, `name ${i}`);
    for (let i = 0; i <= longestHistory; i++) state().undo();
    expect(state().branches[0]?.name).toBe('name 0');
    expect(state().notice?.id).toBe('commands.nothingToUndo');
  });

  it('restores the run that was open before', () => {
    const shorter = currentTrace(state());
    state().open(sourceOf('longer', '---\nservers: 3\n---\nrun settled\nrun 3s\n'));
    expect(steps()).toBeGreaterThan(shorter.steps.length);
    state().undo('anywhere');
    expect(currentTrace(state())).toBe(shorter);
    state().toEnd();
    crash(3);
    const before = currentTrace(state());
    state().open(state().scenario);
    expect(currentTrace(state())).not.toBe(before);
    expect(canUndo(state())).toBe(false);
    state().undo('anywhere');
    expect(currentTrace(state())).toBe(before);
    expect(state().step).toBe(lastStep(before));
  });

  it('says that there is nothing to undo', () => {
    state().undo();
    expect(state().notice?.id).toBe('commands.nothingToUndo');
  });
});

describe('a saved run', () => {
  it('shows its own acts in the command log', () => {
    player = playerOf('---\nservers: 3\n---\nrun settled\nS1 create /a "x"\nrun 100ms\n', clock);
    state().toEnd();
    crash(3);
    const { entry, scenario, notes, scriptEnd, branches, branch, playhead, step } = state();
    const made = { entry, scenario, notes, scriptEnd, branches, branch, playhead, step };
    state().undo();
    crash(2);
    state().show(made, {});
    expect(state().commandLog.map(({ text }) => text)).toEqual(['crash S3']);
    expect(state().step).toBe(step);
    expect(canUndo(state())).toBe(false);
    state().undo('anywhere');
    expect(lastStep(currentTrace(state()))).toBe(step);
  });
});

describe('branches', () => {
  it('get their default name back', () => {
    state().seekStep(stepIndex(10));
    crash(1);
    state().command('run 10ms');
    crash(2);
    state().renameBranch(1, 'mine');
    state().renameBranch(1, ' ');
    expect(state().branches[1]?.name).toBe('crash S1');
    state().renameBranch(1, 'long '.repeat(longestName));
    expect(state().branches[1]?.name).toHaveLength(longestName);
    state().renameBranch(1, '');
    state().renameBranch(0, 'as it was');
    state().renameBranch(0, '');
    expect(state().branches[0]?.name).toBe('');
    const { undoable } = state();
    state().renameBranch(1, '');
    expect(state().undoable).toBe(undoable);
  });

  it('keep their future when you return to them', () => {
    state().seekStep(stepIndex(10));
    crash(1);
    state().chooseBranch(0);
    state().seekStep(stepIndex(20));
    crash(2);
    expect(branchIds()).toEqual([0, 1, 2]);
  });

  it('are deleted with all branches below them, except the main branch', () => {
    state().seekStep(stepIndex(10));
    crash(1);
    state().seekStep(stepIndex(5));
    crash(2);
    expect(branchIds()).toEqual([0, 1, 2]);
    state().deleteBranch(0);
    expect(branchIds()).toEqual([0, 1, 2]);
    state().deleteBranch(1);
    expect(branchIds()).toEqual([0]);
    expect([state().branch, state().step]).toEqual([0, 10]);
  });

  it('are one keystroke apart at the same instant', () => {
    state().seekStep(stepIndex(10));
    crash(1);
    const { playhead } = state();
    state().previousBranch();
    expect([state().branch, state().playhead]).toEqual([0, playhead]);
    state().nextBranch();
    expect([state().branch, state().playhead]).toEqual([1, playhead]);
  });
});

describe('breakpoints', () => {
  const playOn = (): void => {
    state().play();
    for (let frames = 0; frames < 5_000 && clock.isWaiting(); frames++) clock.frame(frames * 100);
  };

  it('stop the run at the step that meets them', () => {
    state().toStart();
    state().setSpeed(16);
    expect(state().addBreakpoint('S1 following')).toBe(true);
    playOn();
    expect(state().isPlaying).toBe(false);
    expect(state().notice).toMatchObject({ id: 'playing.halted.breakpoint', values: { condition: 'S1 following' } });
    const stopped = state().step;
    // A breakpoint stops the run when its condition becomes true, not while it stays true.
    state().addBreakpoint('S1 phase broadcast');
    playOn();
    expect(state().step).toBeGreaterThan(stopped);
    expect(state().notice?.values).toMatchObject({ condition: 'S1 phase broadcast' });
  });

  it('can be set once at the playhead', () => {
    state().seekStep(stepIndex(12));
    state().toggleBreakpointHere();
    const { step } = state();
    state().toStart();
    state().setSpeed(16);
    playOn();
    expect(state().step).toBe(step);
    // The breakpoint is exact, but people read milliseconds.
    expect(state().breakpoints[0]?.text).toMatch(/^time \d+us$/);
    expect(state().notice?.values.condition).toMatch(/^time [\d.]+ ms$/);
    state().toggleBreakpointHere();
    expect(state().breakpoints).toEqual([]);
  });

  it('can be set while the run plays, between two microseconds', () => {
    state().play();
    for (let now = 0; Number.isInteger(state().playhead) && now < 3000; now += 17) clock.frame(now);
    expect(Number.isInteger(state().playhead)).toBe(false);
    state().toggleBreakpointHere();
    expect(state().breakpoints).toHaveLength(1);
  });

  it('have a limit', () => {
    for (let i = 1; i <= maxBreakpoints; i++) expect(state().addBreakpoint(`time ${i}ms`)).toBe(true);
    expect(state().addBreakpoint('time 1s')).toBe(false);
    expect(state().notice).toMatchObject({ id: 'stops.tooMany', values: { most: maxBreakpoints } });
    expect(state().breakpoints).toHaveLength(maxBreakpoints);
  });

  it('can be turned off, and report a mistake', () => {
    expect(state().addBreakpoint('S9 following')).toBe(false);
    expect(state().problem).toMatchObject({ column: 1, found: 'S9' });
    expect(state().addBreakpoint(' ')).toBe(false);
    state().addBreakpoint('milestone');
    state().addBreakpoint('milestone');
    expect(state().breakpoints).toHaveLength(1);
    state().toggleBreakpoint(1);
    state().seekStep(stepIndex(10));
    const end = lastStep(currentTrace(state()));
    state().setSpeed(16);
    state().addBreakpoint(`time ${currentTrace(state()).head.world.now}us`);
    playOn();
    expect(state().step).toBe(end);
    state().removeBreakpoint(1);
    expect(state().breakpoints).toHaveLength(1);
  });
});
