import { expect, it } from 'vitest';
import { explanations } from '../explain';
import { told, translate } from './story/told';

it('does not wait for answers that cannot be enough', () => {
  const setup = 'protocol: paxos\nacceptors: 6\nquorums: flexible';
  const { trace } = told(setup, 'run 1ms', 'crash A1 A2 A3', 'P1 propose x', 'run until any sends Promise');
  const { explainer } = explanations.paxos;
  const [past, world] = [trace as never, trace.head.world as never];
  const about = { type: 'process', id: trace.setup.processes[0]?.id } as never;
  const answer = explainer
    .questions(past, world, about)
    .flatMap((question) => explainer.answer(past, world, question))
    .map(({ sentence }) => translate(sentence.id, sentence.values));
  expect(answer).toContain('It needs four of six acceptors, but three are out of reach.');
  expect(answer.join()).not.toContain('on the way');
});

it('does not say that any acceptor can finish a transaction during a partition', () => {
  const split = ['run until P2 prepared', 'partition C A1 P1 / A2 A3 P2 P3', 'run 300ms'];
  const { said } = told('protocol: paxos-commit', 'run settled', 'P1 transfer 10', ...split);
  expect(said).toContain('P1 has waited long enough, and asks A1 to finish.');
  expect(said.join()).not.toContain('any acceptor');
});
