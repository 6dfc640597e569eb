import { expect, it } from 'vitest';
import { cardsAfter, drawnShare } from '../../../ui/stage/cards-fixture';
import { raftEntry as entry } from '../entries';

const led =
  '---\nprotocol: raft\nservers: 3\nlearners: 1\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\nrun settled\n';
const timed = `${led}crash S1\nrun 30ms\ntimer S2 electionTimeout in 75ms\ntimer S3 electionTimeout in 240ms\n`;

it('only a server that can start an election has a ring', () => {
  expect(cardsAfter(led, { entry }).map((card) => drawnShare(card) !== null)).toEqual([false, true, true, false]);
});

it('election timeouts share a scale, and a screen reader gets their time', () => {
  const [, second, third] = cardsAfter(timed, { entry });
  expect([second, third].map(drawnShare)).toEqual([expect.closeTo(0.25), expect.closeTo(0.8)]);
  expect(third).toMatch(/aria-label="S3 follower S1 is silent[^"]*Election timeout: 240.ms left"/);
});

it('the ring of a paused server runs out, and stays empty', () => {
  expect(drawnShare(cardsAfter(`${led}pause S2\nrun 1s`, { entry })[1])).toBe(0);
});

it('an open question hides the rings, also from a screen reader', () => {
  expect(cardsAfter(timed, { entry, isAsking: true }).join()).not.toMatch(/ring-left|Election timeout/);
});
