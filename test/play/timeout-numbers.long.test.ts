import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { actorOf, worldAt } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { nameIn } from '../../src/engine/kernel/world';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { tell } from '../../src/engine/story/telling';
import { randomNumbers } from './random-presses';

const protocols = [
  ['raft', 'config: {heartbeatsWait: on}', 'run 1ms'],
  ['raft', 'config: {preVote: on}', 'run 1ms'],
  ['zookeeper', 'config: {tickTime: 30}', 'run 1ms'],
  ['multi-paxos', '', 'run 1ms'],
  ['paxos', '', 'P1 propose x'],
  ['two-phase-commit', '', 'C transfer 10'],
  ['three-phase-commit', '', 'C transfer 10'],
  ['saga', '', 'O order 1'],
];

it.each(protocols)('names only numbers that the trace confirms in %s %s', (protocol, config, request) => {
  let named = 0;
  for (let seed = 1; seed <= 24; seed++) {
    const upTo = randomNumbers(protocol, seed);
    const [latency, disk, loss] = [
      seed % 3 === 0 ? 2 : 20 + upTo(200),
      seed % 4 === 0 ? 20 + upTo(200) : 1,
      seed % 3 === 0 ? 30 : 0,
    ];
    const timing = `timing: {latency: ${latency}ms..${latency + 2}ms, disk: ${disk}ms, loss: ${loss}%}`;
    const text = `---\nprotocol: ${protocol}\nseed: ${seed}\n${timing}\n${config}\n---\nrun 1ms\n${request}\nrun 4s\n`;
    const { script } = readScript({ file: 'run.txt', text }, entries);
    const { trace } = perform(script);
    const scenes = toArray(tell(trace, script.entry.story).scenes);
    for (const { step, claim } of scenes.filter((each) => each.claim.namesCause && each.at < 3_000_000)) {
      const context = `${text}step ${step}: ${createTranslator('en')(claim.because)}`;
      expect(falseValues(trace, step, claim.because), context).toEqual([]);
      expect(createTranslator('en')(claim.because).length, context).toBeLessThanOrEqual(90);
      named += 1;
    }
  }
  expect(named).toBeGreaterThan(10);
});

const microseconds = (text) => Number.parseFloat(text) * (text.endsWith(' ms') ? 1000 : 1_000_000);
const rounding = (time) => (time < 1_000_000 ? 1000 : 100_000);

/** The values of a cause that differ from what the steps show. Unlike the story, this may read the future. */
function falseValues(trace, index, { id, values }) {
  const steps = toArray(trace.steps);
  const nameOf = (step) => actorOf(step) !== null && nameIn(trace, actorOf(step));
  // A claim that returns after other news repeats the cause of the last timeout.
  const fired = steps.slice(0, index + 1).findLast((step) => isTimeoutOf(step, values.name ?? nameOf(step), trace));
  const { timer } = fired.occurrence.event;
  const starts = (step) => step.effects.some((effect) => effect.type === 'startTimer' && effect.timer === timer);
  const since = steps.slice(0, fired.index).findLast((step) => nameOf(step) === nameOf(fired) && starts(step)).at;
  const waited = fired.at - since;
  const { config, timing } = trace.setup;
  const packets = steps.flatMap(({ at, occurrence: it }) => {
    const from = it.type === 'lost' ? it.from : it.event?.kind === 'message' ? it.event.from : null;
    return from === null ? [] : { at, from: nameIn(trace, from), to: nameIn(trace, it.process), reason: it.reason };
  });
  const checks = {
    peer: (peer) =>
      worldAt(trace, index).processes.some((each) => nameIn(trace, each.id) === peer && each.status === 'up'),
    time: (time) =>
      values.isTicks
        ? time === `${config.tickTime} ms` &&
          values.ticks === config[values.setting] &&
          waited >= values.ticks * config.tickTime * 1000
        : microseconds(time) <= waited && waited - microseconds(time) < rounding(waited),
    needs(text) {
      const needs = microseconds(text);
      // The answer can queue behind one more write. A peer whose connection has closed sends none.
      const slack = timing.disk[1] + 3000 + rounding(needs);
      const arrives = packets.some(
        ({ at, to }) => to === values.name && at > fired.at && Math.abs(at - since - needs) <= slack,
      );
      const isBounded = needs <= 2 * timing.latency[1] + 4 * timing.disk[1] + slack + waited;
      return needs > waited && (arrives || (values.isTicks && isBounded));
    },
    count(count) {
      const lost = packets.filter(({ at, reason }) => reason === 'dropped' && at >= since && at < fired.at);
      return values.what === 'heartbeat'
        ? count === lost.filter(({ from, to }) => from === values.peer && to === values.name).length
        : count > 0 && count <= lost.filter(({ from, to }) => from === values.name || to === values.name).length;
    },
    from: (from) => [from, values.to].join() === config.electionTimeout.join(),
  };
  const hasLoss = !/lost|stalled/.test(id) || timing.loss > 0;
  const wrong = Object.keys(checks).filter((key) => key in values && !checks[key](values[key]));
  return hasLoss ? wrong : [...wrong, 'loss'];
}

const timers =
  /^(electionTimeout|readTimeout|learnerTimeout|quorumWait|silence|retry|votes|acks|question|decision|answer)/;
const isTimeoutOf = (step, name, trace) =>
  timers.test(step.occurrence.event?.timer ?? '') && nameIn(trace, step.occurrence.process) === name;
