import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { inFlight } from '../../../engine/kernel/intervene';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { tell } from '../../../engine/story/telling';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
import { cardsAfter } from '../../../ui/stage/cards-fixture';
import { eraName, paintOf } from '../../../ui/stage/era-colour';
import { lookClass } from '../../../ui/stage/mark';
import { placesOf, shownTally } from '../../../ui/stage/places-of';
import { raftEntry } from '../entries';
import { stateOf } from '../explain/cluster';

const { story } = raftEntry;
const t = createTranslator('en');
const campaign = (setup: string, commands: string): string =>
  `---\nprotocol: raft\n${setup}\n---\nrun 1ms\ntimer S1 electionTimeout in 0ms\n${commands}\n`;
const traceOf = (text: string) => currentTrace(playerOf(text, stillClock(), raftEntry).getState());

it('a RequestVote shows the last entry of its candidate, and a card its term', () => {
  const text = campaign('disks: {S1: {term: 4, log: [1, 1, 2]}}', 'run until S1 sends RequestVote\nby hand');
  const { world } = traceOf(text).head;
  const [{ detail }] = story.tokens(inFlight(world)[0].parcel.message, world);
  expect([t(detail.full), detail.short]).toEqual(['last term 2, index 3', 't2 #3']);
  expect(cardsAfter(text, { entry: raftEntry })[0]).toMatch(/>candidate<\/text><text[^>]*>term 5</);
});

it('the candidate, its voters and the tally show the same votes at every step, and only the candidate is amber', () => {
  const trace = traceOf(campaign('servers: 5', 'run settled'));
  const worlds = toArray(trace.steps).map(({ index }) => worldAt(trace, index));
  const counts = worlds
    .filter(({ processes }) => stateOf(processes[0]) === 'candidate')
    .map((world) => {
      const [own, ...others] = world.processes.map((server) => story.face(server, world, trace.milestones).lines[0][0]);
      const { votes, coming = 0 } = own.values;
      const { needed, later } = placesOf(story.tallies(world)[0].quorums[0], () => true);
      const drawn = ['counted', 'coming'].map(
        (kind) => [...needed, ...later].filter(({ type }) => type === kind).length,
      );
      expect(drawn).toEqual([votes, coming]);
      expect(others.filter(({ id }) => id === 'raft.story.face.votesFor')).toHaveLength(
        Math.max(0, votes + coming - 1),
      );
      expect(world.processes.filter((server) => story.place(server, world).era === 'vacant')).toHaveLength(1);
      return votes + coming;
    });
  expect(Math.max(...counts)).toBeGreaterThan(3);
});

it('the reason says so if the tally lacks a vote that was given', () => {
  const trace = traceOf(
    campaign(
      'servers: 5',
      'crash S5\ncut S2 -> S1\nslow disk S3 20x\nslow disk S4 40x\nrun until S3 sends Vote\nrun settled',
    ),
  );
  const reasons = toArray(tell(trace, story).scenes).map(({ claim }) => claim.because);
  expect(reasons).toContainEqual({
    id: 'raft.story.because.votesMissed',
    values: { missed: 1 },
    isProved: true,
    isUnusual: true,
  });
});

it.each(['1, 6, 11', '2, 3, 7, 12', '4, 8'])(
  'the terms %s and the next one differ in colour, on cards and in the logs',
  (log) => {
    const text = campaign(`servers: 3\ndisks: {S1: {log: [${log}]}}`, 'run settled');
    const { world } = traceOf(text).head;
    const leader = story.place(world.processes[0], world);
    const colours = [...cardsAfter(text, { entry: raftEntry })[0].matchAll(/token-committed era-(\d)/g)].map(
      ([, name]) => name,
    );
    expect(new Set(colours).size).toBe(log.split(',').length + 1);
    expect(colours.at(-1)).toBe(eraName(paintOf(leader)));
    expect(story.logs(world).rows[1].entries.map((entry) => eraName(paintOf(entry)))).toEqual(colours);
  },
);

it('shortened logs begin at the same index, unless one ends before it', () => {
  const disks = [12, 10, 2].map((length, i) => `S${i + 1}: {term: 1, log: [${Array(length).fill(1)}]}`);
  const cards = cardsAfter(campaign(`disks: {${disks.join(', ')}}`, 'run until S1 sends RequestVote\nby hand'), {
    entry: raftEntry,
  });
  const indexes = cards.map((card) =>
    [...card.matchAll(/"card-kept"[^>]*>(\d+)</g)].map(([, index]) => index).join(' '),
  );
  expect(indexes).toEqual(['7 8 9 10 11 12', '7 8 9 10', '1 2', '', '']);
});

it('an entry has the same name on every card, whatever follows it', () => {
  const commands = 'run settled\nS1 set x 1\nrun 100us\ncrash S1\nrun until leaderElected';
  const cards = cardsAfter(campaign('servers: 5', commands), { entry: raftEntry });
  expect(cards.slice(1).map((card) => card.includes('>1 | x = 1<'))).toEqual([true, true, true, true]);
});

it('different entries at one index are equally wide, so that no log seems to have a hole', () => {
  const disks = 'disks: {S1: {log: [1, 100]}, S2: {log: [1, 2]}}';
  const cards = cardsAfter(campaign(disks, 'by hand'), { entry: raftEntry });
  const [wide, narrow] = cards.map((card) => card.match(/token-plate" width="[\d.]+/g));
  expect(wide).toHaveLength(2);
  expect(narrow).toEqual(wide);
});

it('a leader that has restarted as a follower stays silent', () => {
  const cards = cardsAfter(campaign('servers: 3', 'run settled\ncrash S1\nstart S1\nrun 20ms'), { entry: raftEntry });
  expect(cards[1]).toContain('>S1 is silent<');
});

it('the votes of the winner stay until its first entry has an ACK', () => {
  const shownAfter = (wait: string) => {
    const trace = traceOf(campaign('servers: 5', `crash S2\ncrash S4\nrun until leaderElected\n${wait}`));
    const won = toArray(tell(trace, story).scenes).find(({ claim }) => claim.kind === 'leads');
    const { tally } = shownTally(story.tallies(trace.head.world), won?.claim);
    return tally && { title: t(tally.of), enough: tally.enough, who: tally.quorums[0].have.map(({ id }) => id) };
  };
  expect(shownAfter('')).toEqual({ title: 'Votes for S1', enough: true, who: [1, 3, 5] });
  expect(shownAfter('run until S3 sends Appended')?.title).toBe('ACKs for a term-1 entry');
  expect(shownAfter('run settled')).toBeNull();
});

it('the answers to a candidate look like votes, and its request does not', () => {
  const trace = traceOf(campaign('servers: 3\ndisks: {S2: {log: [1]}}', 'run until leaderElected'));
  const looks = toArray(tell(trace, story).flights).map(({ tokens: [token] }) => `${token.name} ${lookClass(token)}`);
  expect(new Set(looks)).toEqual(new Set(['RequestVote token-open', 'Vote: no token-veto', 'Vote: yes token-vote']));
});
