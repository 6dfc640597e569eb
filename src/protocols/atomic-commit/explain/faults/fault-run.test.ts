import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../../engine/i18n/translator';
import { at, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { isBlocked } from '../../model/processes';
import { commitPerformanceOf } from '../run-fixture';
import { faultRun, momentsFor, transferIn, type VariantName } from './fault-run';
import { lanesOf } from './lanes';
import { type Moment, sameMoment } from './moments';
import { decisionOf, outcomeOf, resultOf } from './outcome';

const folder = join('src', 'protocols', 'atomic-commit', 'scenarios');
/** The shipped scenarios in which nothing fails before the coordinator dies. */
const deaths = readdirSync(folder).flatMap((file) => {
  const text = readFileSync(join(folder, file), 'utf8');
  const isAlike = /^run settled\nC transfer 10\n(run until .*\n)*crash C\n/m.test(text);
  const variant = variantIn(file);
  return file.startsWith('cell-c') && isAlike ? [{ file, variant, text }] : [];
});

function variantIn(file: string): VariantName {
  if (file.includes('cooperation')) return 'asking';
  return (['book', 'skeen'] as const).find((name) => file.includes(name)) ?? 'alone';
}

/** The processes of which the scenario expects this before the coordinator returns. */
function expected(text: string, what: string): readonly string[] {
  const [before = ''] = text.split('\nstart C');
  return Array.from(before.matchAll(new RegExp(`^expect (P\\d) ${what}$`, 'gm')), ([, name = '']) => name);
}

function deathAt(variant: VariantName, isWanted: (moment: Moment) => boolean) {
  const transfer = transferIn(variant);
  const moment = momentsFor(transfer, 'coordinatorDies').findLast(isWanted);
  if (moment === undefined) throw new Error('the coordinator never does this');
  return faultRun(transfer, 'coordinatorDies', moment.step);
}

const afterDeed = (deed: string, count: number) => (moment: Moment) => moment.deed === deed && moment.count === count;

describe('the run of a fault', () => {
  it('is compared with many scenarios', () => expect(deaths.length).toBeGreaterThan(15));

  it.each(deaths)('ends as the scenario expects: $file', ({ variant, text }) => {
    const { interventions } = commitPerformanceOf(text).trace;
    const death = at(interventions, 1)?.step ?? 0;
    const run = deathAt(variant, ({ step }) => step < death);
    const { world } = run.unrepaired.head;
    const named = (isWanted: (process: (typeof world.processes)[number]) => boolean): readonly string[] =>
      world.processes.filter(isWanted).flatMap(({ id, kind }) => (kind === 'participant' ? [nameIn(world, id)] : []));
    expect(named((process) => isBlocked(world, process))).toEqual(expected(text, 'blocked'));
    expect(named((process) => decisionOf(process) === 'commit')).toEqual(expected(text, 'committed'));
    expect(named((process) => decisionOf(process) === 'abort')).toEqual(expected(text, 'aborted'));
    if (expected(text, 'blocked').length > 0) expect(outcomeOf(run)).toBe('waits');
    if (text.includes('expect invariant uniform-agreement broken'))
      expect(outcomeOf(run)).toBe(expected(text, 'committed').length === 3 ? 'agrees' : 'disagrees');
  });

  it('counts as agreement if all participants commit, but says what a restarted coordinator does', () => {
    const { says, because } = resultOf(deathAt('book', afterDeed('sends.PreCommit', 3)));
    expect([says, because ?? says].map((each) => createTranslator('en')(each))).toEqual([
      'All commit',
      'Their timers commit, so none waits. Only a restarted C would wrongly abort.',
    ]);
  });

  it('includes the repair', () => {
    const { trace } = deathAt('alone', afterDeed('sends.COMMIT', 1));
    const { participants } = trace.setup.config;
    expect(participants.map((id) => decisionOf(processOf(trace.head.world, id)))).toEqual(Array(3).fill('commit'));
    expect(toArray(trace.interventions).map(({ act }) => act.type)).toEqual(['request', 'crash', 'start']);
  });
});

describe('a blocked participant', () => {
  const runs = (['alone', 'asking'] as const).flatMap((variant) =>
    (['coordinatorDies', 'cutOff'] as const).flatMap((fault) => {
      const transfer = transferIn(variant);
      const all = momentsFor(transfer, fault).map(({ step }) => faultRun(transfer, fault, step));
      return all.filter((run) => outcomeOf(run) === 'waits');
    }),
  );

  it('unlocks its row before the lanes end', () => {
    expect(runs.length).toBeGreaterThan(20);
    const ends = runs.flatMap((run) => lanesOf(run).map(({ spans }) => spans.at(-1)?.state));
    expect(ends.filter((state) => state === 'locked')).toEqual([]);
  });
});

describe('the lanes', () => {
  it('show what each participant does, and what it had been told', () => {
    const lanes = lanesOf(deathAt('book', afterDeed('sends.PreCommit', 1)));
    expect(lanes.map(({ name, spans, told }) => [name, told, ...spans.map(({ state }) => state)])).toEqual([
      ['P1', 'PreCommit', 'free', 'locked', 'commit'],
      ['P2', 'CanCommit', 'free', 'abort'],
      ['P3', 'CanCommit', 'free', 'abort'],
    ]);
  });

  it('include the coordinator if it alone disagrees', () => {
    const transfer = transferIn('book');
    const moment = momentsFor(transfer, 'cutOff').find(afterDeed('hears.ACK', 1)) as Moment;
    const run = faultRun(transfer, 'cutOff', moment.step);
    expect(createTranslator('zh-CN')(resultOf(run).says)).toBe('参与者提交，C 却中止');
    expect(lanesOf(run).map(({ name }) => name)).toEqual(['C', 'P1', 'P2', 'P3']);
  });
});

describe('the same moment', () => {
  const [twoPhase, book] = (['alone', 'book'] as const).map((name) => momentsFor(transferIn(name), 'coordinatorDies'));
  const same = (moments: readonly Moment[] = [], deed: string, others: readonly Moment[] = []) => {
    const found = others[sameMoment(moments, moments.findIndex(afterDeed(deed, 2)), others)];
    return `${found?.deed} ${found?.count}`;
  };

  it('is found by what the coordinator does, whatever the message is called', () => {
    expect(same(twoPhase, 'sends.COMMIT', book)).toBe('sends.PreCommit 2');
    expect(same(book, 'sends.PreCommit', twoPhase)).toBe('sends.COMMIT 2');
    expect(same(book, 'sends.doCommit', twoPhase)).toBe('sends.COMMIT 2');
    expect(same(twoPhase, 'hears.ACKNOWLEDGMENT', book)).toBe('hears.ACKNOWLEDGMENT 2');
  });
});
