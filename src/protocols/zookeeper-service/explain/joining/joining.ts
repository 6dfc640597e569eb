import type { Joining } from '../../../../engine/contract/joining';
import { last } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import type { ZooKeeperRequest } from '../../../zookeeper/model/state';
import type { Service, ServiceRequest } from '../../model/state';
import { clipped } from '../overview';
import { difference } from './difference';
import { wordsOf } from './plain-requests';
import { plan } from './plan';
import { readCall } from './read-call';

const request = (old: ZooKeeperRequest | ServiceRequest): ServiceRequest =>
  'words' in old ? old : { words: wordsOf(old) };

function lastOutput({ requests }: World<Service>): string {
  const outcome = last(requests)?.outcome;
  return outcome?.type === 'answered' ? clipped(outcome.result.output.trim(), longestOutput) : '';
}

/** A znode can hold a megabyte. The console shows all of it. */
const longestOutput = 400;

/** The player does not know the types of the protocol. It asks only about runs of ZooKeeper, with or without clients. */
export const joining = { plan, request, difference, readCall, lastOutput } as unknown as Joining;
