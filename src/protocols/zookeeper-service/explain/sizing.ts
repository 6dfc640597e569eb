import type { Sizing } from '../../../engine/contract/sizing';
import { isRecord } from '../../shared/fields';
import { pickFields } from '../../shared/pick-fields';
import { times } from '../../zookeeper/explain/times';
import { defaultFeatures, type Service } from '../model/state';

/** The clients keep their names, but can connect to any server. Those that have joined later do so again. */
export const sizing: Sizing<Service> = {
  sizeOf: ({ config }) => ({ of: 'servers', count: config.voters.length }),
  nonVoters: { of: 'observers', state: 'observing', countIn: ({ config }) => config.observers.length },
  resized: ({ config, clients }) => {
    const named = Object.entries(isRecord(clients) ? clients : {}).map(
      ([name, options]) => [name, pickFields(options, ['role', 'start', 'timeout', 'readOnly'])] as const,
    );
    const writer = Number(clients) > 0 ? 'C1' : (named.find(([, { role }]) => role === undefined)?.[0] ?? 'S1');
    return {
      fields: {
        clients: isRecord(clients) ? Object.fromEntries(named) : clients,
        config: pickFields(config, ['variant', 'syncRule', ...Object.keys(defaultFeatures)]),
      },
      joiners: named.filter(([, { start }]) => start === 'later').map(([name]) => name),
      request: `${writer} create /hello "world"`,
    };
  },
  times,
};
