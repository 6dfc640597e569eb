import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { laneOf, waitingMessages } from '../../src/engine/kernel/by-hand';
import { diceOf } from '../../src/engine/kernel/dice';
import { inFlight } from '../../src/engine/kernel/intervene';
import { arrivalIn, extend, intervene, replay, rewind, runTo } from '../../src/engine/kernel/run';
import { last, toArray } from '../../src/engine/kernel/vector';
import { isRunning, processOf } from '../../src/engine/kernel/world';
import { perform } from '../../src/engine/scenario/play';
import { scriptOf } from '../../src/protocols/shared/test/script';

const scripts = shippedScenarios().map(({ path }) => scriptOf(readFileSync(path, 'utf8'), entries));
const seeds = [1, 2, 3, 4, 5, 6];

const timersIn = ({ processes }) =>
  processes.filter(isRunning).flatMap(({ id, timers }) => Object.keys(timers).map((timer) => ({ process: id, timer })));

function randomAct(world, dice) {
  const [messages, timers] = [waitingMessages(world), timersIn(world)];
  const process = dice.pick(world.processes).id;
  return dice.weighted([
    [messages.length && 12, () => ({ type: 'deliverNow', message: dice.pick(messages).id })],
    [messages.length && 1, () => ({ type: dice.pick(['drop', 'duplicate']), message: dice.pick(messages).id })],
    [timers.length && 3, () => ({ type: 'timer', ...dice.pick(timers), after: 0 })],
    [3, () => ({ type: dice.pick(['crash', 'start', 'start', 'pause', 'resume', 'resume']), process })],
    [0.3, () => ({ type: 'partition', groups: [[process]] })],
    [1, () => ({ type: 'heal', who: [] })],
  ])();
}

/** Names of the messages or the timer that an act lets happen. */
function chosenBy(act, world) {
  if (act.type === 'timer') return [`${act.process} ${act.timer}`];
  if (act.type !== 'deliverNow') return [];
  const meant = inFlight(world).find(({ id }) => id === act.message);
  return inFlight(world).flatMap((item) => (item.id <= meant.id && laneOf(item) === laneOf(meant) ? item.id : []));
}

/** Takes over somewhere in a run, and makes random choices at random times. */
function driven(whole, dice) {
  let { trace } = intervene(rewind(whole, dice.number(-1, Math.min(200, whole.steps.length))), {
    type: 'byHand',
    isOn: true,
  });
  const { workTimers = [] } = trace.protocol;
  const [chosen, unchosen, drifted] = [new Set(), [], []];
  let released = 0;
  const moveTo = (next) => {
    const [before, after] = [trace.head.world, next.head.world];
    const { event, process, message } = last(next.steps).occurrence;
    const isWait = event?.kind === 'timer' && !workTimers.includes(event.timer);
    if (isWait || event?.kind === 'message') {
      if (chosen.delete(isWait ? `${process} ${event.timer}` : message)) released++;
      else unchosen.push(event);
    }
    for (const { process: id, timer } of timersIn(after)) {
      const [was, is] = [before, after].map((world) => processOf(world, id).timers?.[timer]);
      const isHeld = was?.startedAt === is.startedAt && !chosen.has(`${id} ${timer}`) && !workTimers.includes(timer);
      if (isHeld && was.due - before.now !== is.due - after.now) drifted.push(timer);
    }
    trace = next;
  };
  for (let turn = 0; turn < 40; turn++) {
    const rests = dice.isLucky(0.8);
    for (let next = rests && extend(trace); next; next = extend(trace)) moveTo(next);
    const { world } = trace.head;
    const act = randomAct(world, dice);
    const done = intervene(trace, act, world.now + (rests ? dice.pick([0, 0, 5_000_000]) : 0));
    if (!done.ok) continue;
    for (const name of chosenBy(act, world)) chosen.add(name);
    moveTo(done.trace);
  }
  return { trace, unchosen, drifted, released };
}

function streamsOf({ steps }) {
  const streams = {};
  for (const step of toArray(steps)) {
    const { from, connection = null } = arrivalIn(step) ?? {};
    const name = `${from} ${connection}`;
    if (connection !== null) streams[name] = [...(streams[name] ?? []), step.occurrence.message];
  }
  return Object.values(streams);
}

describe.each(entries.map(({ protocol }) => protocol.id))('%s, driven by hand at random', (id) => {
  it('lets only the chosen happen, holds its timers, keeps its streams in order, and replays', () => {
    const script = scripts.find(({ entry, setup }) => entry.protocol.id === id && setup.rulesOff.length === 0);
    const whole = perform(script).trace;
    const runs = seeds.map((seed) => driven(whole, diceOf(seed, id)));
    expect(runs.reduce((sum, { released }) => sum + released, 0)).toBeGreaterThan(10);
    for (const { trace, unchosen, drifted } of runs) {
      expect({ unchosen, drifted }).toEqual({ unchosen: [], drifted: [] });
      const free = runTo(intervene(trace, { type: 'byHand', isOn: false }).trace, trace.steps.length + 100);
      for (const ids of streamsOf(free)) expect(ids).toEqual(ids.toSorted((a, b) => a - b));
      expect(last(replay(free).steps)).toEqual(last(free.steps));
    }
  });
});
