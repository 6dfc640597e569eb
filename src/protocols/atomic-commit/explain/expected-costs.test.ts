import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { threePhaseVariants, twoPhaseVariants } from '../model/variants';
import { countersOf } from './counters';
import { amountOf, type Course, expectedCosts, writeFormula } from './expected-costs';
import { commitPerformanceOf } from './run-fixture';

/** The counters of a transaction without a fault. A No arrives last, so that all others have voted. */
function costsOf(protocol: string, variant: string, participants: number, course: Course) {
  const refuses = `P${participants} refuse\nlatency P${participants} C 4ms\n`;
  const text = `---\nprotocol: ${protocol}\nparticipants: ${participants}\nconfig: {variant: ${variant}}\n---\nrun settled\n${course === 'oneNo' ? refuses : ''}C transfer 1\nrun settled\nrun 2s\n`;
  const { messages, forced, executions, wasted } = countersOf(commitPerformanceOf(text).trace);
  return { messages, forced, executions, wasted };
}

const variants = [
  ...twoPhaseVariants.map((variant) => ({ protocol: 'two-phase-commit', variant })),
  ...threePhaseVariants.map((variant) => ({ protocol: 'three-phase-commit', variant })),
];

describe('the expected costs', () => {
  it.each(variants)('are the counters of a run with $variant', ({ protocol, variant }) => {
    for (const course of ['allYes', 'oneNo'] as const)
      for (let participants = 1; participants <= 9; participants++) {
        const expected = Object.entries(expectedCosts(variant, course)).map(([name, formula]) => [
          name,
          amountOf(formula, participants),
        ]);
        expect(costsOf(protocol, variant, participants, course), `${course} ${participants}`).toEqual(
          Object.fromEntries(expected),
        );
      }
  });

  it('have the same form as in the papers', () => {
    const { messages, forced } = expectedCosts('presumed-nothing', 'oneNo');
    expect(
      [messages, forced, { times: 1, plus: 2 }, { times: 0, plus: 0 }, { times: 6, plus: 0 }].map(writeFormula),
    ).toEqual([...['4N − 2', '2N − 1', 'N + 2', '0', '6N']]);
  });
});

it('the counters show how long participants and readers waited', () => {
  const story =
    'run settled\nC transfer 1\nrun until C sends COMMIT\ncrash C\nP2 read\nrun 900ms\nstart C\nrun settled\n';
  const { trace } = commitPerformanceOf(`---\nprotocol: two-phase-commit\nparticipants: 2\n---\n${story}`);
  const { processes, readersWaitedUs } = countersOf(trace);
  const [informed, blocked] = [processes[1], processes[2]];
  expect(informed?.blockedUs).toBe(0);
  expect(blocked?.blockedUs).toBeGreaterThan(790_000);
  expect(blocked?.inDoubtUs).toBeGreaterThan((blocked?.blockedUs ?? 0) + 90_000);
  expect(blocked?.lockedUs).toBeGreaterThan(blocked?.inDoubtUs ?? 0);
  expect(readersWaitedUs).toBeGreaterThan(890_000);
});

it('the counters do not say that no client waited if only a transfer did', () => {
  const { trace } = commitPerformanceOf(
    '---\nprotocol: two-phase-commit\n---\nrun settled\nC transfer 1\nrun settled\n',
  );
  expect(countersOf(trace).readersWaitedUs).toBe(0);
  const named = (['en', 'zh-CN'] as const).map((language) =>
    createTranslator(language)('atomic-commit.panel.counters.readersWaited'),
  );
  expect(named).toEqual(['reads waited (ms)', '读请求等了（ms）']);
});
