import { entries } from '../../src/cli/entries';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { instant } from '../../src/engine/kernel/ids';
import { extend } from '../../src/engine/kernel/run';
import { hasCutLink, nameIn } from '../../src/engine/kernel/world';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { runLine } from '../../src/engine/runs/command-line';
import { foresee } from '../../src/engine/runs/foresee';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';

export interface Played {
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
}

/** One click: its commands happen at one instant. `trace` ends where the user clicks again. */
export interface Move extends Played {
  readonly commands: readonly string[];
  readonly before: AnyTrace;
  /** The user has waited until nothing more happens. */
  readonly isAtRest: boolean;
}

export function played(front: string, commands = 'run settled'): Played {
  const read = readScript({ file: 'a.txt', text: `---\n${front}\n---\n${commands}` }, entries);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return { entry: read.script.entry, trace: perform(read.script).trace };
}

/** Kills, pauses, splits, writes and restores, sometimes in the middle of what the last move began. */
export function* randomMoves(front: string, seed: number, count: number): Generator<Move> {
  let state = seed * 7919;
  const below = (limit: number): number => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  let { entry, trace } = played(`${front}\nseed: ${seed}`);
  for (let i = 0; i < count; i++) {
    const before = trace;
    const choices = choicesIn({ entry, trace }, below).filter((each) => each.length > 0);
    const commands = choices[below(choices.length)];
    for (const command of commands) {
      const result = runLine(command, entry, trace, trace.head.world.now);
      if (result.type === 'problem') throw new Error(JSON.stringify(result.problem));
      trace = result.trace;
    }
    const isAtRest = i === count - 1 || below(3) > 0;
    if (isAtRest) trace = foresee(trace, entry);
    else for (let n = 1 + below(12); n > 0; n--) trace = extend(trace, instant(Number.MAX_SAFE_INTEGER)) ?? trace;
    yield { entry, trace, before, commands, isAtRest };
  }
}

function choicesIn({ entry, trace }: Played, below: (limit: number) => number): readonly (readonly string[])[] {
  const { world } = trace.head;
  const { id, status } = world.processes[below(world.processes.length)];
  const name = nameIn(world, id);
  const names = world.processes.map((each) => nameIn(world, each.id));
  const side = [...new Set([name, names[below(names.length)]])];
  const repairs = world.processes.flatMap((each) =>
    each.status === 'up' ? [] : `${each.status === 'paused' ? 'resume' : 'start'} ${nameIn(world, each.id)}`,
  );
  const heal = hasCutLink(world) ? ['heal'] : [];
  const split = [`partition ${side.join(' ')} / ${names.filter((each) => !side.includes(each)).join(' ')}`];
  const write = (to: typeof id | null): readonly string[] => [entry.story.write(world, to) ?? []].flat();
  const stop = (verb: string): readonly string[] => (status === 'up' ? [`${verb} ${name}`] : repairs.slice(0, 1));
  return [
    stop('crash'),
    stop('crash'),
    stop(below(2) === 0 ? 'pause' : 'die'),
    heal.length > 0 ? heal : split,
    write(null),
    write(null),
    write(id),
    [...repairs, ...heal],
  ];
}
