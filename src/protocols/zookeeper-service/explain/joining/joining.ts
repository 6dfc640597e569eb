import type { Joining } from '../../../../engine/kernel/joining';
import type { ZooKeeperRequest } from '../../../zookeeper/model/state';
import type { ServiceRequest } from '../../model/state';
import { difference } from './difference';
import { wordsOf } from './plain-requests';
import { plan } from './plan';

const request = (old: ZooKeeperRequest | ServiceRequest): ServiceRequest =>
  'words' in old ? old : { words: wordsOf(old) };

/** The player does not know the types of the protocol. It asks only about runs of ZooKeeper, with or without clients. */
export const joining = { plan, request, difference } as unknown as Joining;
