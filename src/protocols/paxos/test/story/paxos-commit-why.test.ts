import { expect, it } from 'vitest';
import { createTranslator } from '../../../../i18n/translator';
import { isRunning } from '../../../../kernel/world';
import { perform } from '../../../../scenario/play';
import { scriptOf } from '../../../shared/test/script';
import { paxosCommitEntry } from '../../entries';
import { explanations } from '../../explain';
import { outcomeIn } from '../../explain/commit/group';
import { type CommitTrace, chaos } from '../commit-fixture';
import { canFinish } from './commit-truths';

const { explainer } = explanations['paxos-commit'];
const t = createTranslator('en');
const answersIn = (trace: CommitTrace) =>
  trace.head.world.processes.flatMap(({ id }) =>
    explainer.questions(trace, trace.head.world, { type: 'process', id }).map((question) => {
      const sentences = explainer.answer(trace, trace.head.world, question).map(({ sentence }) => sentence);
      return { question, sentences };
    }),
  );

const yes = 'P1 transfer 10\nrun until any sends Vote\nrun until any sends Vote\nrun until any sends Vote';
it.each([
  ['P1 transfer 10\nrun until P1 sends Vote', 1, 'Too few acceptors have saved a vote from P1, P2, P3.'],
  [`slow disk A1 40x\nslow disk A2 40x\n${yes}\nrun 20ms`, 1, 'Too few acceptors have saved a vote from P1, P2, P3.'],
  [`${yes}\ncrash C\nrun 20ms`, 1, 'The saved votes have decided, but it has not heard of that.'],
  [`${yes}\ncrash A1 A2`, 1, 'A new ballot needs two of three acceptors, and too few can answer.'],
  [`${yes}\npause A1\npause A2`, 1, 'A new ballot needs two of three acceptors, and too few can answer.'],
  [`${yes}\ncrash C`, 0, 'Only C can know the outcome, and it is dead.'],
])('says why a row is still locked after "%s"', (commands, failures, reason) => {
  const script = scriptOf(`---\nprotocol: paxos-commit\nfailures: ${failures}\n---\nrun settled\n${commands}\n`, [
    paxosCommitEntry,
  ]);
  const trace = perform(script).trace;
  const found = answersIn(trace).find(({ question }) => question.kind === 'locked');
  const [asked, ...answer] = [found?.question.asked, ...(found?.sentences ?? [])].map(
    (each) => each && t(each.id, each.values),
  );
  expect([asked, ...answer]).toEqual([
    'Why is the row of P1 still locked?',
    'It has said Yes, and does not know the outcome yet.',
    reason,
  ]);
});

it('gives true reasons in random runs', () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= 600; seed++) {
    const trace = chaos(seed);
    const { config } = trace.setup;
    const left = trace.head.world.processes.filter((each) => config.acceptors.includes(each.id) && isRunning(each));
    const { decision } = outcomeIn(trace);
    // A paused acceptor does not notice that its votes are on disk, so the milestones lack them.
    const isPaused = left.some(({ status }) => status === 'paused');
    for (const { sentences } of answersIn(trace)) {
      const [, reason] = sentences.map(({ id }) => id.split('.').at(-1));
      seen.add(reason ?? 'none');
      if (reason === 'notTold' && !isPaused) expect({ seed, decision }).not.toEqual({ seed, decision: null });
      if (reason === 'notSaved') expect({ seed, decision }).toEqual({ seed, decision: null });
      if (reason === 'tooFewLeft' || reason === 'onlyCoordinator')
        expect({ seed, isEnough: canFinish(trace) }).toEqual({ seed, isEnough: false });
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['notTold', 'notSaved', 'tooFewLeft', 'onlyCoordinator']));
  expect(seen).not.toContain('none');
});
