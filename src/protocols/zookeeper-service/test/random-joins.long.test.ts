import { expect, it } from 'vitest';
import { seedsOf } from '../../../../test/share';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { actorOf, begin, eventName, intervene, runTo } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { madeRunOf } from '../../../engine/runs/made-run';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf, lastStep } from '../../../engine/runs/timeline';
import { withClient } from '../../../engine/runs/with-client';
import { tell } from '../../../engine/story/telling';
import { zookeeperEntry } from '../../zookeeper/entries';
import { drawActs } from '../../zookeeper/test/properties/possible-acts';
import { serviceEntry } from '../entries';
import { joining } from '../explain/joining/joining';
import { drawCall, drawFault, themes } from './properties/possible-acts';

function shaken(start: AnyTrace, dice: Dice, draw): AnyTrace {
  let trace = start;
  for (let left = dice.number(3, 10); left > 0; left--) {
    for (const act of draw(trace.head.world)) trace = intervene(trace, act).trace ?? trace;
    trace = runTo(trace, trace.steps.length + dice.number(1, 70));
  }
  return trace;
}

function joined(trace: AnyTrace, entry) {
  const run = { ...madeRunOf(trace, entry, 'random'), step: lastStep(trace), playhead: endOf(trace) };
  const result = withClient(run, { entry: serviceEntry, joining });
  expect(result.reason).toBeUndefined();
  return { trace: currentTrace(result.run), client: result.client };
}

/** Only the service has the timer `containers`. */
const stepsOf = ({ steps }: AnyTrace): readonly string[] =>
  toArray(steps)
    .map((step) => {
      const { type, event, act } = step.occurrence;
      return `${step.at} ${actorOf(step)} ${event ? eventName(event) : (act?.type ?? type)}`;
    })
    .filter((line) => !line.endsWith('containers'));

const storyOf = (trace: AnyTrace, { story }) =>
  toArray(tell(trace, story).scenes).map(({ at, claim }) => [at, claim.says, claim.because, claim.chapter]);

it.each(seedsOf(12))('a random run keeps its steps and its story when clients join: seed %i', (seed) => {
  const dice = diceOf(seed, 'joins');
  const setup = zookeeperEntry.dialect.readSetup({
    servers: dice.number(3, 6),
    observers: dice.number(0, 1),
    seed,
  }).value;
  const started = runTo(begin(zookeeperEntry.protocol, setup), 250);
  const plain = shaken(started, dice, (world) => drawActs(dice, world, setup.config, []));
  const first = joined(plain, zookeeperEntry);
  expect(stepsOf(first.trace)).toEqual(stepsOf(plain));
  expect(storyOf(first.trace, serviceEntry)).toEqual(storyOf(plain, zookeeperEntry));

  const theme = dice.pick(Object.values(themes));
  const used = shaken(intervene(first.trace, { type: 'start', process: first.client }).trace, dice, (world) =>
    dice.isLucky(0.5) ? [drawCall(dice, world, theme)] : drawFault(dice, world),
  );
  const second = joined(used, serviceEntry);
  expect(stepsOf(second.trace)).toEqual(stepsOf(used));
  const kindsOf = (trace: AnyTrace) => toArray(tell(trace, serviceEntry.story).scenes).map(({ claim }) => claim.kind);
  expect(kindsOf(second.trace)).toEqual(kindsOf(used));
});
