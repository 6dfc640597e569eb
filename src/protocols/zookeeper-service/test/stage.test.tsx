import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { rewind } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { endOf } from '../../../engine/runs/timeline';
import { ringsIn } from '../../../engine/story/rings';
import { handoutInput } from '../../../features/share/pictures/picture-fixture';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
import { verbsFor } from '../../../ui/actions/menu/acts';
import { type Measures, measure } from '../../../ui/layout/measures';
import { PrintedStage } from '../../../ui/stage/printed-stage';
import { sceneries } from '../../../ui/stage/scenery';
import { entries } from '../entries';
import type { Service } from '../model/state';
import { countdownsIn } from '../panels/stage/countdowns';
import { rowOf } from '../panels/stage/layout';
import { scenery } from '../panels/stage/scenery';

const runOf = (znodes: string, commands: string, end = 'run settled') =>
  handoutInput(
    playerOf(
      `---\nservers: 3\nclients: {A: {timeout: 4s}, B: {callbacks: 1s}}\nznodes: ${znodes}\n---\nrun settled\n${commands}\n${end}\n`,
      stillClock(),
      entries[0],
    ),
  );

/** The words in the picture at the end of a run. */
const wordsOf = (...run: Parameters<typeof runOf>): string => wordsIn(runOf(...run));
const laptop = measure({ width: 1440, height: 900 }, false);

function wordsIn(part: ReturnType<typeof runOf>, measures?: Measures): string {
  sceneries.set(part.entry.story, scenery);
  const markup = renderToStaticMarkup(<PrintedStage {...part} measures={measures} now={endOf(part.trace)} />);
  return markup.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
}

const line = 'A recipe lock\nrun settled\nB recipe lock\nrun settled';

it.each([
  ['owners and watches', line, '/lock n-0 of A has the lock B watches n-1 of B'],
  ['an expired session', `${line}\npause A`, 'n-0 of A deleted with its session'],
  ['what a silent client believes', `${line}\npause A`, 'A silent thinks it has the lock session expired'],
  ['who has deleted a znode', 'B delete /lock', '/lock deleted by B'],
  ['a watch on a missing znode', 'A stat -w /b', '/b does not exist A watches'],
  ['that a holder has lost its znode', `${line}\nB delete /lock/n-0000000000`, 'thinks it has the lock'],
  ['the version after a write that expects one', 'A set -v 0 /lock x', '= x · version 1'],
  ['an ACL', 'A setAcl /lock ip:10.0.0.1:r', 'ip:10.0.0.1:r'],
  ['the last reply', 'A get /b', 'get /b: NONODE'],
  ['that nobody runs the timeouts', 'crash S1\ncrash S2\nrun 100ms\npause A', 'session on hold'],
])('the stage shows %s', (_, commands, words) => {
  expect(wordsOf('{/lock: ""}', commands)).toContain(words);
});

it('the stage shows the events that wait for a slow watcher', () => {
  const watched = 'B get -w /a\nB get -w /b\nrun 2s\nA set /a 1\nA set /b 1';
  expect(wordsOf('{/a: "", /b: ""}', watched, 'run 100ms')).toMatch(/handles \/a; one event waits/);
});

it('the stage shows the changed znode of a large tree, and counts the others', () => {
  const words = wordsOf('{/q: {children: 10000}}', 'A set /q/n-0000007777 x');
  const shown = words.slice(words.indexOf(' /q '), words.indexOf(' more')).match(/n-\d+/g) ?? [];
  expect(words).toContain('n-7777 = x');
  expect(words).toContain(`and ${10_000 - shown.length} more`);
});

it('in a full tree, znodes that were deleted earlier make room for those that exist', () => {
  const deletions = ['0', '1', '2'].map((number) => `A delete /q/n-000000000${number}\nrun settled`);
  expect(wordsOf('{/q: {children: 100}}', deletions.join('\n')).match(/deleted by A/g)).toHaveLength(1);
});

it('the countdown of a silent client ends when its session expires', () => {
  const trace = runOf('{}', 'pause A').trace as Trace<Service>;
  const expiry = trace.milestones.tail.find(({ milestone }) => milestone === 'sessionExpired');
  const client = trace.setup.processes.find(({ name }) => name === 'A');
  const last = client && countdownsIn(trace).get(client.id)?.at(-1);
  expect(Math.abs((last?.end ?? 0) - (expiry?.at ?? Number.NaN))).toBeLessThan(10);
});

it('the ring of a dead client is the timer of its session on the leader', () => {
  const { trace, entry } = runOf('{}', 'crash A', 'run 1s');
  const { world } = trace.head;
  const ring = ringsIn(world, entry.story).at(-2);
  expect(ring).toMatchObject({ owner: 3, due: countdownsIn(trace).get(world.processes.at(-2).id).at(-1).end });
});

it('a deposed leader does not change the countdowns of a newer one', () => {
  const trace = runOf('{}', 'isolate S3', 'run 14s').trace as Trace<Service>;
  const steppedDown = toArray(trace.milestones).find(({ milestone }) => milestone === 'quorumLost')?.at ?? Number.NaN;
  const client = trace.setup.processes.find(({ name }) => name === 'B');
  const countdowns = (client && countdownsIn(trace).get(client.id)) ?? [];
  expect(countdowns.filter(({ from, to }) => from <= steppedDown && steppedDown < to)).toHaveLength(1);
});

it('the countdowns of a run that has grown are those of the whole run', () => {
  const [grown, whole] = [0, 1].map(() => runOf('{}', 'pause A').trace) as [Trace<Service>, Trace<Service>];
  for (const back of [20, 7]) countdownsIn(rewind(grown, grown.steps.length - back));
  expect(countdownsIn(grown)).toEqual(countdownsIn(whole));
});

it('the stage draws the call of a consumer', () => {
  expect(wordsOf('{}', 'A recipe provider\nrun 1s\nB recipe balancer /servers 1\nrun 2s')).toContain('direct call');
});

it.each([1440, 390])('no two boxes overlap, and all are on the page, at a width of %i', (width) => {
  const measures = measure({ width, height: width > 390 ? 900 : 844 }, false);
  for (const servers of [1, 3, 5, 9])
    for (const clients of [0, 1, 2, 5, 9]) {
      const seats = Array.from({ length: servers + clients }, (_, i) => ({
        ...{ id: processId(i + 1), side: 0, hasDisk: i < servers },
        group: i < servers ? '' : 'clients',
      }));
      const edges = [...new Map(rowOf(seats, measures).boxes.map((box) => [box.x, box])).values()]
        .toSorted((a, b) => a.x - b.x)
        .flatMap(({ x, width }) => [x, x + width]);
      const all = [0, ...edges, measures.width];
      expect(all).toEqual(all.toSorted((a, b) => a - b));
    }
});

it('the stage shows the old copy of a server that is behind', () => {
  const words = wordsOf('{/x: old}', 'latency S3 S1 900ms\nA set /x new\nrun 100ms\nB get /x', '');
  expect(words).toContain('/x = new · S1 still has “old”');
});

it('the time line says that a dead holder blocks the others', () => {
  const { entry, trace } = runOf('{/lock: ""}', `${line}\ncrash A\nrun 1s`, '');
  expect(entry.story.period(trace.head.world)).toEqual({ id: 'zookeeper.service.period.dead', values: { name: 'A' } });
});

it('only the holder of a lock has the verb that releases it', () => {
  const { entry, trace } = runOf('{/lock: ""}', line);
  const { world } = trace.head;
  const deeds = world.processes.slice(-2).map((client) => verbsFor(client, world, entry).at(-1)?.deed);
  expect(deeds).toEqual(['A release', 'B create -s /note- x']);
});

it('the stage shows the rest of a timeout, and only then the wait for the next tick', () => {
  expect(wordsOf('{}', 'A ls /\nrun 50ms', '')).toContain('session 4.0 s left');
  expect(wordsOf('{}', 'pause A\nrun 4500ms\nB ls /', '')).toContain('overdue, check in 0.9 s');
});

it.each([
  ['a release', `${line}\nA release`, ''],
  ['the end of its session', `${line}\npause A\nrun 9s\nresume A`, 'run settled'],
])('the card of a client does not show a reply from before %s', (_, commands, end) => {
  expect(wordsOf('{/lock: ""}', commands, end)).not.toContain('ls /lock');
});

it.each([
  ['{/a: {children: 3}, /b: ""}', ' /a n-0 n-1 n-2 /b '],
  ['{/a: {children: 1}, /b: {children: 2}}', ' /a n-0 /b n-0 n-1 '],
])('children stand in the column of their parent: %s', (znodes, words) => {
  expect(wordsIn(runOf(znodes, ''), laptop)).toContain(words);
});

it('children without room in that column name their parent, and it points to them', () => {
  expect(wordsOf('{/a: {children: 2}, /b: ""}', '')).toContain(' /a children → n-0 /a/n-1 /b ');
});

it('a znode whose children have no room does not look childless', () => {
  expect(wordsOf('{/a: {children: 1}, /b: {children: 3}}', '')).toContain(' /b has children and 3 more ');
});

it('a narrow column has the short form of a phrase, and not half of it', () => {
  expect(wordsIn(runOf('{/app: {children: 1}, /lock: ""}', line), laptop)).toContain(
    '/lock n-0 of A holder B n-1 of B',
  );
});

it('the time line says that reads fail too when no server serves', () => {
  const { entry, trace } = runOf('{}', 'crash S1 S2 S3', '');
  expect(entry.story.period(trace.head.world)?.id).toBe('zookeeper.service.period.outage');
});

it('the time line gives no duration for the moment before an outage', () => {
  const { entry, trace } = runOf('{}', 'crash leader', '');
  expect(entry.story.period(trace.head.world)).toMatchObject({
    id: 'zookeeper.service.period.vacant',
    isUntimed: true,
  });
});
