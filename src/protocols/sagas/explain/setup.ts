import { milliseconds } from '../../../engine/kernel/ids';
import type { Read } from '../../../engine/kernel/read-result';
import type { Setup } from '../../../engine/kernel/world';
import { checkKeys, type Field, fieldOf, readCommon, wholeNumber, writeRules, writeTiming } from '../../shared/fields';
import type { ShopProtocol } from '../model/protocol';
import { account, emptyDatabase, orderService, type Shop, stock } from '../model/state';

type Data = Readonly<Record<string, unknown>>;

export const chance = {
  seed: 1,
  latency: [milliseconds(3), milliseconds(5)],
  disk: [milliseconds(2), milliseconds(3)],
} as const;

/** The keys of `config`. */
export const settings = {
  stock: { from: 0, to: 9999, otherwise: 5 },
  balance: { from: 0, to: 9999, otherwise: 100 },
  price: { from: 1, to: 9999, otherwise: 30 },
  timeout: { from: 1, to: 60_000, otherwise: 50 },
} as const;

export function readSetup({ id, rules }: ShopProtocol, fields: Data): Read<Setup<Shop>> {
  const root: Field = { value: fields, path: [], problems: [] };
  const given = fieldOf(root, 'config');
  checkKeys(root, ['start', 'seed', 'timing', 'config', 'rules']);
  checkKeys(given, Object.keys(settings));
  const read = (key: keyof typeof settings): number => wholeNumber(fieldOf(given, key), settings[key]);
  const config = {
    pattern: id,
    stock: read('stock'),
    balance: read('balance'),
    price: read('price'),
    timeout: read('timeout'),
  };
  const value: Setup<Shop> = {
    protocol: id,
    ...readCommon(root, chance, rules),
    config,
    processes: [
      { id: orderService, name: 'O', kind: 'order', stable: emptyDatabase },
      { id: stock, name: 'S', kind: 'stock', stable: { ...emptyDatabase, free: config.stock } },
      { id: account, name: 'A', kind: 'account', stable: { ...emptyDatabase, free: config.balance } },
    ],
  };
  return root.problems.length === 0 ? { ok: true, value } : { ok: false, problems: root.problems };
}

export function writeSetup({ start, seed, timing, rulesOff, config: { pattern: _, ...config } }: Setup<Shop>): Data {
  return { start, seed, timing: writeTiming(timing), config, ...writeRules(rulesOff) };
}
