import type { Setup } from '../../../../engine/kernel/world';
import { writeRules, writeTiming } from '../../../shared/fields';
import { writeSettings } from '../../../shared/settings';
import { openingBalance } from '../../model/account';
import type { AtomicCommit } from '../../model/state';
import { settings } from './setup-reader';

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
    config: { variant: config.variant, ...writeSettings(settings, config) },
    ...writeRules(rulesOff),
  };
}
