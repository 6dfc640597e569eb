import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { isToken } from '../../../engine/contract/story';
import { createTranslator } from '../../../engine/i18n/translator';
import { inFlight } from '../../../engine/kernel/intervene';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { endOf, stepAt } from '../../../engine/runs/timeline';
import { handoutInput } from '../../../features/share/pictures/picture-fixture';
import { playerOf } from '../../../state/player/player-fixture';
import { measure } from '../../../ui/layout/measures';
import { PrintedStage } from '../../../ui/page/printed-stage';
import { commandOf } from '../../../ui/views/logs/cell-text';
import { placeOf, voteOf } from '../explain/ensemble';
import { story } from '../explain/story/story';

const runOf = (commands: string, epoch = 1) =>
  handoutInput(
    playerOf(
      `---\nservers: 3\ndisks: {S1: {currentEpoch: ${epoch}, log: [1.1]}, S2: {log: [1.1..1.2]}, S3: {log: [1.1]}}\n---\n${commands}\n`,
    ),
  );
const worldsOf = ({ trace }: ReturnType<typeof runOf>) =>
  toArray(trace.steps).map(({ index }) => worldAt(trace, index));

function wordsOn(run: ReturnType<typeof runOf>, width: number, now = endOf(run.trace)): string {
  const stage = <PrintedStage {...run} now={now} measures={measure({ width, height: 900 }, false)} />;
  return renderToStaticMarkup(stage).replace(/(<[^>]*> ?)+/g, ' ');
}

it.each([
  [1, 1440, 'LOOKING votes S2 zxid 1.2', 'S2: vote S2, zxid 1.2'],
  [2, 1440, 'LOOKING votes S2 epoch 1 · zxid 1.2', 'S2: vote S2, zxid 1.2'],
  [1, 390, 'LOOKING S2 1.2', 'S2: vote S2 zxid 1.2'],
])(
  'with S1 in epoch %i and a width of %i, a card and a waiting vote show what is compared',
  (epoch, width, card, queued) => {
    const words = wordsOn(runOf('run until S2 sends NOTIFICATION\nby hand', epoch), width);
    expect(words).toContain(card);
    expect(words).toContain(queued);
  },
);

it('a vote on the wire has the zxid of its candidate, whoever sends it', () => {
  const run = runOf('run settled');
  const votes = toArray(run.run.telling.flights).filter(({ tokens }) => tokens[0]?.label === 'S2');
  expect(new Set(votes.map(({ from, tokens }) => `${from} ${tokens[0].detail.short}`))).toEqual(
    new Set(['1 1.2', '2 1.2', '3 1.2']),
  );
  const frames = votes.slice(0, 2).map(({ sentAt, at }) => wordsOn(run, 1440, Math.round((sentAt + at) / 2)));
  expect(frames.map((words) => words.split('LOOKING')[0]).join()).toContain('S2 zxid 1.2');
});

it('no tally or final vote names the winner before another server votes for it', () => {
  const worlds = worldsOf(runOf('run settled'));
  const adopted = worlds.findIndex(({ processes }) =>
    processes.some((each) => each.id !== 2 && voteOf(each)?.leader === 2),
  );
  const filled = worlds.findIndex((world) =>
    [
      ...world.processes.flatMap((server) => story.place(server, world).stance.filter(isToken)),
      ...inFlight(world).flatMap(({ parcel }) => (parcel.message ? story.tokens(parcel.message, world) : [])),
    ].some(({ final }) => final),
  );
  expect(adopted).toBeGreaterThan(0);
  const named = worlds.findIndex((world) => story.tallies(world).some(({ of }) => of.values.name === 'S2'));
  expect([filled, named]).toEqual([adopted, adopted]);
});

it('a follower is never amber, also while it joins or waits for its disk', () => {
  const run = runOf('run settled\nslow disk S1 50x\nS2 create /a\nrun 10ms\ncrash S2\nrun settled');
  const looks = worldsOf(run).flatMap((world) =>
    world.processes.filter((each) => placeOf(each)?.state === 'FOLLOWING').map((each) => story.place(each, world)),
  );
  expect(new Set(looks.map(({ role, era }) => `${role} ${era}`))).toEqual(
    new Set(['joining none', 'follows 2', 'plain none', 'follows 3']),
  );
});

it('the block of a typed entry has no path, unlike that of a request', () => {
  const { world } = runOf('run settled\nS2 create /t200000001\nrun settled').trace.head;
  const t = createTranslator('en');
  expect(story.logs(world).rows[1].entries.map((entry) => commandOf(entry, t))).toEqual(['', '', 'create /t200000001']);
  expect(story.place(world.processes[1], world).cells.map(({ writes }) => writes)).toEqual([
    undefined,
    undefined,
    '/t200000001',
  ]);
});

it('the tally counts the write that the reason names', () => {
  const run = runOf('run settled\nisolate S2\nS2 create /a\nrun 5ms\nS2 create /b\nrun 5ms');
  const words = renderToStaticMarkup(<PrintedStage {...run} now={endOf(run.trace)} hasClaim />);
  expect(words.match(/Write [\d.]+ needs|ACKs for [\d.]+/g)).toEqual(['Write 2.2 needs', 'ACKs for 2.2']);
});

it.each([1440, 390])('at a width of %i, a vote is the pill with a name, or in flight a dot', (width) => {
  const run = runOf('run settled');
  const votes = toArray(run.run.telling.flights).filter(({ tokens }) => tokens[0]?.form === 'vote');
  const now = votes[0].at - 1;
  const { length: flying } = inFlight(worldAt(run.trace, stepAt(run.trace, now))).filter(
    ({ parcel }) => parcel.message?.type === 'NOTIFICATION',
  );
  const markup = renderToStaticMarkup(
    <PrintedStage {...run} now={now} measures={measure({ width, height: 900 }, false)} />,
  );
  expect(flying).toBeGreaterThan(1);
  const pills = markup.match(/"token-vote [^>]*>(?:<rect[^>]*><\/rect>)+<text[^>]*>S\d/g);
  expect(pills.length).toBeGreaterThan(3);
  expect(markup.match(/"sky-dot token-vote /g)).toHaveLength(flying + 3 - pills.length);
});
