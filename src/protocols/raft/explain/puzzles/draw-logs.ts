import type { Dice, Puzzle } from '../../../../engine/contract/puzzle';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { append, emptyLog } from '../../model/log';
import type { Raft } from '../../model/state';
import { impossible } from '../answers/impossible';
import { disksWith, type Logs, logsIn, troubledRun } from './troubled-run';

const mostTries = 12;

/**
 * Logs that can occur, or logs that cannot, equally often. `impossible` is not complete, so a Yes is the end of a real run. A No is such
 * an end with one entry changed. Both come from the same kind of run, so that their looks tell nothing.
 */
export function drawLogs(dice: Dice, setup: Setup<Raft>): Puzzle<Raft> | null {
  const isPossible = dice.roll(0, 1) === 1;
  for (let i = 0; i < mostTries; i++) {
    const run = troubledRun(dice, setup);
    const logs = logsIn(run.head.world);
    const forged = dice.shuffle(neighboursOf(logs)).find((each) => reasonAgainst(each, setup) !== undefined);
    if (forged === undefined || new Set(logs.map(String)).size < 3) continue;
    const shown = {
      fields: { disks: disksWith(isPossible ? logs : forged, setup) },
      figure: { type: 'logs' },
    } as const;
    const leaders = [...slice(run.interventions)].flatMap(({ act }) =>
      act.type === 'crash' ? nameIn(run, act.process) : [],
    );
    if (isPossible) return { ...shown, proof: run, values: { verdict: 'yes', leaders: leaders.join(', ') } };
    const facts = reasonAgainst(forged, setup)?.values ?? {};
    const texts = Object.fromEntries(Object.entries(facts).map(([name, value]) => [name, String(value)]));
    return { ...shown, values: { ...texts, verdict: 'no', case: 'otherIndex' in facts ? 'beginnings' : 'pasts' } };
  }
  return null;
}

/** The same logs with another term in one entry, but not the first. Terms that fall would be too easy to see. */
function neighboursOf(logs: Logs): readonly Logs[] {
  const terms = [...new Set(logs.flat())];
  return logs.flatMap((log, server) =>
    log.flatMap((own, i) =>
      terms
        .filter((term) => i > 0 && term !== own && term >= (log[i - 1] ?? term) && term <= (log[i + 1] ?? term))
        .map((term) => logs.with(server, log.with(i, term))),
    ),
  );
}

function reasonAgainst(logs: Logs, setup: Setup<Raft>): Sentence | undefined {
  const processes = setup.processes.map((server, i) => {
    const log = (logs[i] ?? []).reduce(
      (all, term) => append(all, { term, command: { type: 'none' } }),
      emptyLog(setup.config.members),
    );
    return { ...server, stable: { ...server.stable, log } };
  });
  return impossible({ ...setup, processes })[0]?.reason;
}
