import type { Dice } from '../../../../engine/kernel/dice';
import type { Setup } from '../../../../engine/kernel/world';
import { dialect } from '../../explain/dialect/dialect';
import type { Service } from '../../model/state';

/** What a setup has beyond three servers and their clients. */
export const traits = [
  'plain',
  'five',
  'observer',
  'local',
  'readOnly',
  'snapshots',
  'reconfig',
  'standalone',
] as const;
export type Trait = (typeof traits)[number];

const settings: Readonly<Partial<Record<Trait, (dice: Dice) => object>>> = {
  local: (dice) => ({ localSessionsEnabled: 'on', localSessionsUpgradingEnabled: dice.pick(['on', 'on', 'off']) }),
  readOnly: () => ({ readOnlyMode: 'on', localSessionsEnabled: 'on', localSessionsUpgradingEnabled: 'on' }),
  snapshots: (dice) => ({ snapCount: 4, commitLogCount: dice.pick([1, 3, 500]), commitLogFloor: 1 }),
  reconfig: (dice) => ({ reconfigEnabled: 'on', skipACL: 'on', standaloneEnabled: dice.pick(['on', 'off']) }),
};

/** A random setup with one trait, and sometimes a second one. The limits are low, so that timeouts come after a few steps. */
export function drawSetup(dice: Dice, seed: number, trait: Trait): Setup<Service> {
  const own = [trait, ...(dice.isLucky(0.4) ? [dice.pick(['observer', 'local', 'snapshots'] as const)] : [])];
  const servers = own.includes('standalone') ? 1 : own.includes('five') ? 5 : 3;
  const client = () => ({
    timeout: dice.pick(['1500ms', '2s', '3s']),
    readOnly: own.includes('readOnly') && dice.isLucky(0.8) ? 'on' : 'off',
    ...dice.weighted([
      [8, {}],
      [1, { callbacks: '40ms' }],
      [1, { listeners: dice.pick(['zkclient', 'curator']) }],
    ]),
  });
  const read = dialect.readSetup({
    ...{ seed, servers, observers: servers > 1 && own.includes('observer') ? 1 : 0 },
    spares: own.includes('reconfig') ? 1 : 0,
    clients: { A: client(), B: client(), ...(dice.isLucky(0.3) && { C: { ...client(), chroot: '/app' } }) },
    timing: { latency: dice.pick(['1ms..5ms', '1ms..5ms', '1ms..40ms']) },
    znodes: { '/a': 'x', '/app/a': 'x', '/secret': '' },
    config: Object.assign(
      {
        tickTime: 500,
        initLimit: 4,
        syncLimit: 2,
        checkInterval: 1000,
        extendedTypesEnabled: 'on',
        enforceQuota: 'on',
      },
      { enableEagerACLCheck: dice.pick(['on', 'off']), leaderServes: servers > 1 && dice.isLucky(0.1) ? 'off' : 'on' },
      ...own.map((each) => settings[each]?.(dice)),
    ),
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}
