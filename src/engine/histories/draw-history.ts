import type { Dice, Puzzle } from '../contract/puzzle';
import { markedIn } from './conflict';
import { isReadOnly, nil, type Operation, precedes } from './operation';
import { type Verdict, verdictOn } from './verdict';
import { lineText } from './write-history';

/** A short history of one key for a question. It is linearizable as often as not, and the search says which. */
export function drawHistory(dice: Dice): Puzzle {
  const isLinearizable = dice.roll(0, 1) === 1;
  for (;;) {
    const operations = randomOperations(dice);
    const verdict = isSubtle(operations) ? verdictOn(operations) : null;
    // A read of a value that nobody has begun to write is too easy to see.
    if (verdict?.linearizable === isLinearizable && verdict.conflict?.kind !== 'future')
      return { values: valuesOf(verdict), figure: { type: 'history', text: operations.map(lineText).join('\n') } };
  }
}

/** Two writes and three reads. No two times are equal, so the picture shows whether two bars overlap. */
function randomOperations(dice: Dice): readonly Operation[] {
  const clients = ['A', 'B', 'C', ...dice.shuffle(['A', 'B', 'C']).slice(1)].sort();
  const owners = dice.shuffle([...clients, ...clients]);
  const written = dice.shuffle(['1', '2', null, null, null]);
  return clients.map((client, i) => {
    const times = owners.flatMap((owner, time) => (owner === client ? time : []));
    const [from = 0, to = 0] = times.slice(2 * (i - clients.indexOf(client)));
    const value = written[i] ?? dice.shuffle([nil, '1', '1', '2', '2'])[0] ?? nil;
    return { type: written[i] ? 'write' : 'read', line: i + 1, client, key: 'x', from, to, value };
  });
}

/** The reads disagree, and at least two of them overlap a write. */
function isSubtle(operations: readonly Operation[]): boolean {
  const reads = operations.filter(isReadOnly);
  const overlapsWrite = (read: Operation): boolean =>
    operations.some((other) => !isReadOnly(other) && !precedes(read, other) && !precedes(other, read));
  return new Set(reads.map(({ value }) => value)).size > 1 && reads.filter(overlapsWrite).length > 1;
}

function valuesOf({ order, conflict }: Verdict): Puzzle['values'] {
  const lines = (conflict === null ? (order ?? []) : markedIn(conflict)).map(({ line }) => line).join(', ');
  if (conflict === null) return { verdict: 'yes', lines };
  if (conflict.kind !== 'stale') return { verdict: 'no', lines };
  const { reader, witness, value } = conflict;
  return { verdict: 'no', lines, case: 'stale', reader: String(reader.line), witness: String(witness.line), value };
}
