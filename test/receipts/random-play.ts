import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { waitingMessages } from '../../src/engine/kernel/by-hand';
import { extend, intervene } from '../../src/engine/kernel/run';
import { isRunning, nameIn } from '../../src/engine/kernel/world';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { runLine } from '../../src/engine/runs/command-line';
import { crashPointRules, stepOrStop } from '../../src/engine/runs/run-to-rest';
import { randomNumbers } from '../play/random-presses';
import { runOf } from './runs';
import { serverData } from './server-data';

export interface RandomPlay {
  readonly entry: ProtocolEntry;
  /** The run after each step. In the last one, everything is repaired and at rest. */
  readonly pasts: readonly AnyTrace[];
  /** The ids of the requests that write. */
  readonly writes: readonly number[];
}

/** Five requests with a fault after each. `extras` are more commands to choose from, in which ANY and LEADER stand for processes. */
export function randomPlay(setup: string, seed: number, extras: readonly string[]): RandomPlay {
  const { entry, trace } = runOf(`${setup}; seed: ${seed}`);
  const [{ buttons }, data, upTo] = [entry.story, serverData[entry.protocol.id], randomNumbers(setup, seed)];
  const [pasts, writes]: [AnyTrace[], number[]] = [[trace], []];
  const pick = <T>(all: readonly T[]): T => all[upTo(all.length - 1)];
  const world = () => pasts.at(-1).head.world;
  const add = (next: AnyTrace | null | undefined): boolean => next != null && pasts.push(next) > 0;
  const type = (line: string): boolean => {
    const any = pick(world().processes).id;
    const text = line
      .replace('ANY', nameIn(trace, any))
      .replace('LEADER', nameIn(trace, buttons.leader(world()) ?? any));
    const done = runLine(text, entry, pasts.at(-1), world().now);
    return done.type !== 'problem' && add(done.trace);
  };
  const choose = (): AnyTrace | undefined => {
    const messages = waitingMessages(world()).map(({ id }) => ({ type: 'deliverNow', message: id }));
    const timers = world()
      .processes.filter(isRunning)
      .flatMap(({ id, timers }) =>
        Object.keys(timers).map((timer) => ({ type: 'timer', process: id, timer, after: 0 })),
      );
    const choices = messages.length > 0 && upTo(9) > 0 ? messages : timers;
    return choices.length > 0 ? intervene(pasts.at(-1), pick(choices)).trace : undefined;
  };
  const run = (steps: number): void => {
    for (let i = 0; i < steps; i++) add(extend(pasts.at(-1)) ?? choose());
  };
  const settle = (): void => {
    if (world().hand) run(40);
    const next = () => stepOrStop(pasts.at(-1), entry, crashPointRules(pasts.at(-1)));
    for (let longer = next(); typeof longer !== 'string' && add(longer);) longer = next();
  };
  const write = (fallback: string): void => {
    const id = world().requests.length;
    if (type(`${buttons.request(world()).command?.split(' ')[0] ?? fallback} ${data.write(id)}`)) writes.push(id);
  };
  const repair = (): void => {
    type('heal');
    for (const { id, status } of world().processes)
      if (status !== 'up') type(`${status === 'paused' ? 'resume' : 'start'} ${nameIn(trace, id)}`);
  };
  for (let round = 0; round < 5; round++) {
    if (extras.length > 0 && upTo(1) === 0) for (const line of pick(extras).split('; ')) type(line);
    if (data.read && upTo(5) === 0) type(`ANY ${data.read}`);
    else write('ANY');
    run(upTo(6) * upTo(6));
    type(
      pick(['crash LEADER', 'die LEADER', 'isolate LEADER', 'pause LEADER', 'crash ANY', 'isolate ANY', 'crash all']),
    );
    if (upTo(1) === 0) settle();
    else run(upTo(30));
    if (upTo(2) === 0) continue;
    repair();
    settle();
  }
  type('by itself');
  // Only more writes decide the slots that a dead leader of Multi-Paxos has left open.
  for (const act of [repair, () => write('LEADER'), () => write('LEADER')]) {
    act();
    settle();
    run(40);
    settle();
  }
  return { entry, pasts, writes };
}
