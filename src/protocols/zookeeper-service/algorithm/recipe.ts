import type { Program } from '../../../engine/contract/algorithm';
import { lifeOf, type Past } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import { actorOf } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { at, last } from '../../../engine/kernel/vector';
import { nameIn, type Process, processOf, type World } from '../../../engine/kernel/world';
import { clipped, lastKnown, withoutZeros } from '../explain/overview';
import { fenceIn } from '../explain/story/fencing';
import { variablePattern } from '../model/recipes/program';
import { textOf } from '../model/recipes/values';
import type { Service } from '../model/state';

/** The recipe of the client that takes the last step, or else of the one that the step is about. */
export function recipeAt(past: Past<Service>): Program | null {
  const step = last(past.steps);
  const { world } = past.head;
  for (const id of step === undefined ? [] : clientsOf(past, step)) {
    const client = id === null ? undefined : processOf(world, id);
    const program = client && programOf(world, client);
    if (program) return program;
  }
  return null;
}

/** The actor, those whose sessions the step opens or ends, and the writer whose lock a store checks. */
function* clientsOf({ head: { world }, milestones }: Past<Service>, step: Step<Service>): Generator<ProcessId | null> {
  const actor = actorOf(step);
  yield actor;
  const reached = step.effects.flatMap((effect) => (effect.type === 'reach' ? [effect.facts] : []));
  for (const client of world.processes) {
    const own = lastKnown(client)?.session;
    if (own != null && reached.some(({ session }) => session === own)) yield client.id;
  }
  const answered = step.effects.find((effect) => effect.type === 'reply');
  const asked = answered ? at(world.requests, answered.request) : last(world.requests);
  if (asked?.target === actor && (answered || asked.outcome === null))
    yield fenceIn(world, milestones, asked)?.writer ?? null;
}

/** More does not fit beside the recipe. */
const [mostVariables, longestValue] = [8, 60];

function programOf(world: World<Service>, client: Process<Service>): Program | null {
  const running = lastKnown(client)?.program;
  if (!running) return null;
  const { name: recipe, text, waitsFor } = running;
  // A recipe without `end` stops behind its last line.
  const current = Math.min(running.at, text.length - 1);
  const used = [...(text[current] ?? '').matchAll(variablePattern)].map(([, braced, plain]) => braced ?? plain);
  const all = Object.entries(running.variables).filter(([, value]) => value !== '');
  const shown = all.toSorted(([a], [b]) => Number(used.includes(b)) - Number(used.includes(a))).slice(0, mostVariables);
  const status = client.status === 'up' || waitsFor === 'end' ? waitsFor : lifeOf(client);
  return {
    process: client.id,
    title: { id: 'zookeeper-algorithm.recipe', values: { name: nameIn(world, client.id), recipe } },
    lines: text,
    at: current,
    status: { id: 'zookeeper-algorithm.recipe.status', values: { status } },
    variables: all
      .filter((each) => shown.includes(each))
      .map(([name, value]) => ({
        name,
        value: clipped(withoutZeros(textOf(value)), longestValue),
        isUsed: used.includes(name),
      })),
  };
}
