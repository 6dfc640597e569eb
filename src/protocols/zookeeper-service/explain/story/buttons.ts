import type { Buttons } from '../../../../engine/contract/buttons';
import { buttonText, impossible, requestTo } from '../../../shared/buttons';
import { buttons as ensemble } from '../../../zookeeper/explain/story/buttons';
import { clientOf, clientsIn, serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { hasLost, isServed, serves } from '../overview';

export const usualRequest = 'create -s /note- x';

export const buttons: Buttons<Service> = {
  role: () => 'leader',
  leader: (world) => ensemble.leader(serversIn(world)),
  minority(world, leader) {
    const servers = ensemble.minority(serversIn(world), leader);
    const clients = clientsIn(world).filter((each) => servers.some((id) => id === clientOf(each)?.server));
    return [...servers, ...clients.map(({ id }) => id)];
  },
  survivors: (world) => ensemble.survivors?.(serversIn(world)) ?? [],
  requestName: ensemble.requestName,
  /** A client without a session could only fail, so then a server takes the request. */
  request(world) {
    const running = world.processes.filter(({ status }) => status === 'up');
    const target =
      running.find((each) => isServed(world, each) && !hasLost(world, each)) ??
      running.find(serves) ??
      running.find(({ kind }) => kind !== 'client');
    return target === undefined ? impossible(buttonText('noServer')) : requestTo(world, target.id, usualRequest);
  },
  requestFields: ensemble.requestFields.map(({ label, word }) => ({ label, word: word + 1 })),
  canSpareLeader: (world) => ensemble.canSpareLeader?.(serversIn(world)) === true,
};
