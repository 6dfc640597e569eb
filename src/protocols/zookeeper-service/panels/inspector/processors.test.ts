import { expect, it } from 'vitest';
import { processId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import { processOf } from '../../../../engine/kernel/world';
import { perform } from '../../../../engine/scenario/play';
import { readScript } from '../../../../engine/scenario/read-script';
import { serviceEntry } from '../../entries';
import { serverOf } from '../../model/servers-only';
import { processorsOf } from './processors';

/** For each server: the places of the requests for a path, in the order in which they first appear. */
function waysIn(cluster: string, commands: string, path: string, servers: readonly number[]): readonly string[] {
  const text = `---\n${cluster}\n---\nrun settled\n${commands}\nrun settled`;
  const read = readScript({ file: '', text }, [serviceEntry]);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { trace, scenes } = perform(read.script);
  const from = scenes[0]?.after ?? 0;
  const worlds = Array.from({ length: trace.steps.length - from }, (_, i) => worldAt(trace, from + i));
  return servers.map((id) => {
    const states = worlds.flatMap((world) => serverOf(processOf(world, processId(id))) ?? []);
    const places = states
      .flatMap((server, i) => processorsOf(server, states[i - 1] ?? null).flat())
      .flatMap(({ processor, stays }) =>
        stays.filter((stay) => stay.text.includes(path)).map(({ reason }) => `${processor}:${reason}`),
      );
    // A request waits for many steps, but passes in one.
    const news = places.filter((place, i) => place.endsWith(':passed') || places.indexOf(place) === i);
    return news.join(' ').replaceAll(':passed', '');
  });
}

const cluster = (server: string): string => `servers: 2\nobservers: 1\nclients: {A: {servers: [${server}]}}`;

it('follows a write through a follower, the leader and an observer', () => {
  const [follower, leader, observer] = waysIn(cluster('S1'), 'A create /a x', '/a', [1, 2, 3]);
  expect(follower).toBe('Follower Commit:leader Sync:disk SendAck Final');
  expect(leader).toBe('Prep Proposal Commit:quorum Sync:disk Ack ToBeApplied Final');
  expect(observer).toBe('Final Sync:disk');
});

it('holds a read behind a write of the same client', () => {
  const commands = 'A create /a x\nA get /b';
  expect(waysIn(cluster('S3'), commands, '/b', [3, 2])).toEqual(['Observer Commit:earlier Commit Final', '']);
});

it('has three processors on a standalone server', () => {
  expect(waysIn('servers: 1\nclients: {A: {}}', 'A create /a x', '/a', [1])).toEqual(['Prep Sync:disk Final']);
});
