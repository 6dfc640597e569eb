import { expect, it } from 'vitest';
import { cardsAfter, drawnShare } from '../../../ui/stage/cards-fixture';
import { entries } from '../entries';

it.each([
  ['paxos', 'P1 propose x\nrun 2ms', 'Wait for answers'],
  ['fast-paxos', 'P2 propose x\nrun 2ms', 'Wait for answers'],
  ['multi-paxos', '', 'Wait for a leader'],
  ['paxos-commit', 'P1 transfer 10\nrun until P2 sends Vote', 'Wait for the outcome'],
])('a process of %s has a ring while it waits', (id, commands, name) => {
  const entry = entries.find(({ protocol }) => protocol.id === id);
  const card = cardsAfter(`---\n---\nrun settled\n${commands}`, { entry }).find((each) => each.includes(name));
  expect(drawnShare(card)).toBeGreaterThan(0.3);
});
