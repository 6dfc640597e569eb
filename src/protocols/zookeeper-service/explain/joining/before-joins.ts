import { commonKeys } from '../../../../engine/contract/dialect';
import type { BeforeJoins } from '../../../../engine/contract/joining';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { processOf } from '../../../../engine/kernel/world';
import { isRecord } from '../../../shared/fields';
import { readSetup as readEnsemble } from '../../../zookeeper/explain/dialect/setup-reader';
import { zookeeper } from '../../../zookeeper/model/protocol';
import type { ClientOptions, Service } from '../../model/state';
import { isStandalone } from '../../model/tree/members';
import { plainRequest } from './plain-requests';

type Fields = BeforeJoins<Service>['fields'];

/** Takes back what `plan` has added for the clients that have not started in this run. Null if there are none. */
export function beforeJoins(fields: Fields, { setup, head: { world } }: Trace<Service>): BeforeJoins<Service> | null {
  const { clients } = setup.config;
  const isAdded = ({ id, start, shuffle }: ClientOptions): boolean =>
    start === 'later' && !shuffle && processOf(world, id)?.incarnation === 0;
  const count = clients.findLastIndex((each) => !isAdded(each)) + 1;
  if (count === clients.length || !isRecord(fields.clients)) return null;
  const hasPlainRequests = toArray(world.requests).every(({ request }) => plainRequest(request) !== null);
  const plain = count === 0 && hasPlainRequests && !isStandalone(setup.config) ? plainFields(fields) : null;
  if (plain !== null) return { fields: plain, request: plainRequest };
  const kept = Object.entries(fields.clients).slice(0, count);
  const areNumbered = kept.every(([name, options], i) => name === `C${i + 1}` && options === '');
  return {
    fields: { ...fields, clients: areNumbered ? String(count) : Object.fromEntries(kept) },
    request: (same) => same,
  };
}

/** Null if the servers have a setting that needs the service. */
function plainFields({ clients: _, ...fields }: Fields): Fields | null {
  const plain = {
    ...fields,
    ...(fields.protocol !== undefined && { protocol: zookeeper.id }),
    ...(isRecord(fields.config) && { config: without(fields.config, ['standaloneEnabled']) }),
  };
  return readEnsemble(without(plain, commonKeys)).ok ? plain : null;
}

const without = (fields: Fields, keys: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([key]) => !keys.includes(key)));
