import { expect, it } from 'vitest';
import { processId } from '../../../../../engine/kernel/ids';
import { requestsAt } from '../../../../zookeeper/panels/inside/requests/requests';
import { momentsOf } from '../../../test/inside/moments-of';
import { ensembleMoment } from '../on-servers';
import { serviceClients } from './service-clients';

const sheetsOf = (cluster: string, commands: string, chosen?: number) =>
  momentsOf(cluster, commands)
    .map((moment) => ({ ...moment, chosen: chosen === undefined ? null : processId(chosen) }))
    .map((moment) => requestsAt(ensembleMoment(moment), serviceClients(moment)));

/** For each server: the processors that work in each step, and why requests then wait in them. */
function waysIn(cluster: string, commands: string, servers: readonly number[]): readonly string[] {
  const sheets = sheetsOf(cluster, `${commands}\nrun settled`);
  return servers.map((id) =>
    sheets
      .map(({ main, learners }) =>
        [main, ...learners]
          .find((server) => server?.id === id)
          ?.processors?.stages.filter(({ hasWorked }) => hasWorked)
          .map(({ processor, stays }) => [processor, ...stays.map(({ reason }) => reason)].join(':'))
          .join(' '),
      )
      .filter(Boolean)
      .join(', '),
  );
}

const cluster = (server: string): string => `servers: 2\nobservers: 1\nclients: {A: {servers: [${server}]}}`;

it('follows a write through a follower, the leader and an observer', () => {
  const [follower, leader, observer] = waysIn(cluster('S1'), 'A create /a x', [1, 2, 3]);
  expect(follower).toBe('Follower Commit:leader, Sync:disk, SendAck, Commit Final');
  expect(leader).toBe('Prep Proposal Commit:acks Sync:disk, Ack, Commit ToBeApplied Final');
  expect(observer).toBe('Commit Final Sync:disk, Sync');
});

it('holds a read behind a write of the same client, and never shows it to the leader', () => {
  const [observer, leader] = waysIn(cluster('S3'), 'A create /a x\nA get /b', [3, 2]);
  expect(observer).toBe('Observer Commit:leader, Observer Commit:leader:behindWrite, Commit Final Sync:disk, Sync');
  expect([leader]).toEqual(waysIn(cluster('S3'), 'A create /a x', [2]));
});

it('has three processors on a standalone server', () => {
  expect(waysIn('servers: 1\nclients: {A: {}}', 'A create /a x', [1])).toEqual(['Prep Sync:disk, Final']);
});

it('shows the chosen learner instead of the caller’s', () => {
  const learnersFor = (chosen?: number) =>
    sheetsOf(cluster('S3'), 'A get /', chosen)[0]?.learners.map(({ name }) => name);
  expect(learnersFor()).toEqual(['S3', 'S1']);
  expect(learnersFor(1)).toEqual(['S1', 'S3']);
});

it('keeps a proposal on a wire that is cut', () => {
  const sheet = sheetsOf(cluster('S2'), 'isolate S1\nA create /a x\nrun 100ms').at(-1);
  expect(sheet?.acks).toMatchObject({ zxid: '1.2', from: ['S2'], need: 2 });
  expect(sheet?.learners[0]?.wires[1]).toMatchObject({ type: 'PROPOSAL', isCut: true, messages: [{ text: '1.2' }] });
});
