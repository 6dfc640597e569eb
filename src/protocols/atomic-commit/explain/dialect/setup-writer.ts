import type { Setup } from '../../../../engine/kernel/world';
import { writeRules, writeTiming } from '../../../shared/fields';
import { openingBalance } from '../../model/account';
import type { AtomicCommit, CommitConfig } from '../../model/state';
import { defaults, timeouts } from './setup-reader';

type Data = Readonly<Record<string, unknown>>;

/** Writes front matter that `readSetup` turns into the same setup. It leaves out most defaults. */
export function writeSetup({ config, processes, seed, start, rulesOff, timing }: Setup<AtomicCommit>): Data {
  const balances = processes.filter(({ kind }) => kind === 'participant').map(({ stable }) => stable.balance);
  const isUsual = balances.every((balance) => balance === openingBalance);
  return {
    participants: config.participants.length,
    ...(isUsual ? {} : { accounts: balances }),
    start,
    seed,
    timing: writeTiming(timing),
    config: writeConfig(config),
    ...writeRules(rulesOff),
  };
}

function writeConfig(config: CommitConfig): Data {
  const changed = ([...timeouts, 'recovery', 'heuristic'] as const).filter((key) => config[key] !== defaults[key]);
  return {
    variant: config.variant,
    ...(config.cooperation ? { cooperation: 'on' } : {}),
    ...Object.fromEntries(changed.map((key) => [key, config[key]])),
  };
}
