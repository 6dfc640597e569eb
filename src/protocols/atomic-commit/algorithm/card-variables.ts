import type { Value, Variables } from '../../../engine/contract/algorithm';
import { isRunning, type Process, type Setup } from '../../../engine/kernel/world';
import { namesOf, none } from '../../shared/algorithm';
import { tallyText } from '../../shared/line-values';
import { openTransaction, type Stable } from '../model/records';
import type { AtomicCommit } from '../model/state';

export const transactionName = (tx: number | null): Value => (tx === null ? none : `T${tx}`);

/** The papers name states and log records, but no variables. So these are the words of the pseudo-code. */
export function cardVariables(process: Process<AtomicCommit>, setup: Setup<AtomicCommit>): Variables {
  if (!isRunning(process)) {
    const { stable } = process.disk;
    const tx = openTransaction(stable.log);
    return {
      tx: transactionName(tx),
      ...(process.kind === 'participant' && { balance: stable.balance }),
      log: recordsOf(stable, tx),
    };
  }
  const { value: state, context } = process.state;
  const [tx, log] = [transactionName(context.tx), recordsOf(context.stable, context.tx)];
  if (context.type === 'coordinator')
    return {
      state,
      tx,
      votes: tallyText(Object.values(context.votes)),
      decision: context.decision ?? none,
      acks: namesOf(setup, context.acks),
      log,
    };
  return {
    state,
    tx,
    balance: context.balance,
    lock: transactionName(context.lock),
    ...(setup.config.variant === 'skeen' && { backup: namesOf(setup, context.termination?.backup ?? null) }),
    log,
  };
}

const recordsOf = ({ log }: Stable, tx: number | null): Value =>
  log.flatMap((record) => (record.tx === tx ? record.type : [])).join(' ') || none;
