import { createTranslator } from '../../../engine/i18n/translator';
import { actorOf, arrivalIn, rewind, worldAt } from '../../../engine/kernel/run';
import { at, last, toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../engine/kernel/world';
import { restingScene } from '../../../engine/narration/key-scenes';
import { falseKeySentences, hiddenSurprises } from '../../shared/test/key-sentences';
import type { PlayChecker } from '../../shared/test/play';
import { recordOf, type Shop } from '../model/state';
import { checkCauses } from './check-causes';

const t = createTranslator('en');

/** Each sentence must be true in its step, and the last one at the end too. No order may fail untold. */
export const checkPlay: PlayChecker<Shop> = ({ trace, scenes, keys }) => [
  ...scenes.flatMap((scene) => falseIn(rewind(trace, scene.step), scene, `step ${scene.step + 1}`)),
  ...falseIn(trace, scenes.at(-1), 'at rest'),
  ...falseIn(trace, restingScene(keys.at(-1)), 'after playing'),
  ...falseKeySentences({ trace, scenes, keys }, keyTruths),
  ...hiddenSurprises({ trace, scenes, keys }, routineIds),
  ...checkCauses({ trace, scenes }),
  ...untoldOrders(trace, scenes),
];

const sentencesOf = ({ says, because }) => [says, because ?? []].flat();

function falseIn(past, { claim, step }, where) {
  const { processes } = past.head.world;
  const [shop, ...services] = processes.map(({ disk }) => disk.stable);
  return sentencesOf(claim).flatMap(({ id, values }) => {
    if (!id.startsWith('sagas.')) return [];
    const check = checks[id.replace(/^sagas\.(milestone|story\.call|story)\./, '')];
    if (check === undefined) throw new Error(`nothing checks ${id}`);
    const named = processes.find((each) => nameIn(past, each.id) === values.name);
    const holds = check({ ...values, past, step, shop, services, named, disk: named?.disk.stable });
    return holds ? [] : `${where}: ${t(id, values)}`;
  });
}

function untoldOrders(trace, scenes) {
  const telling = { lost: 'story.dies', BUSY: 'milestone.rejected', CANCELLED: 'milestone.cancelled' };
  return toArray(trace.head.world.requests).flatMap(({ id, outcome }) => {
    const wanted = telling[outcome?.result?.error ?? outcome?.type];
    if (wanted === undefined) return [];
    const { claim } = scenes.findLast(({ step }) => step <= outcome.step);
    return sentencesOf(claim).some((each) => each.id === `sagas.${wanted}`) ? [] : `request ${id + 1} lacks ${wanted}`;
  });
}

const hasStatus =
  (status) =>
  ({ shop, order }) =>
    at(shop.orders, order - 1)?.status === status;
const hasRecord =
  (state) =>
  ({ disk, order, amount }) =>
    recordOf(disk, order)?.state === state && recordOf(disk, order).amount === amount;
const allAre =
  (...states) =>
  ({ services, order }) =>
    services.every((disk) => states.includes(recordOf(disk, order)?.state));
const hasFree = ({ disk, free }) => disk.free === free;
const hasNoCall = ({ shop }) => shop.calls.length === 0;
const waitsForShop = ({ shop, named, order }) =>
  !isRunning(named) && shop.calls.some(({ call }) => call.order === order);
const isOnlyInOutbox = (facts) =>
  waitsForShop(facts) && facts.past.setup.config.pattern === 'outbox' && allAre('applied')(facts);
const isUnfinished = (facts) => waitsForShop(facts) && !isOnlyInOutbox(facts);
const isHeld = ({ shop, services, held, isFrozen }) => {
  const has = services.map((disk) =>
    isFrozen ? disk.frozen > 0 : shop.calls.some(({ call }) => recordOf(disk, call.order)?.state === 'applied'),
  );
  return has[0] === (held !== 'money') && has[1] === (held !== 'stock');
};
const arrivals = ({ past, named, order }, ...types) =>
  toArray(past.steps).filter((step) => {
    const message = arrivalIn(step)?.message;
    return actorOf(step) === named.id && message?.order === order && types.includes(message.type);
  }).length;
const answersIn = ({ past, step }) =>
  at(past.steps, step).effects.flatMap((each) => (each.type === 'reply' ? [each.result.error] : []));
const isRule = () => true;

/** The story reads milestones. These checks read disks, messages and answers. */
const checks = {
  idle: ({ shop }) => shop.orders.length === 0,
  'idle.because': ({ past, price }) => past.setup.config.price === price,
  orders: ({ past, count }) => last(past.head.world.requests).request.amount === count,
  dies: ({ past, step, named, count }) =>
    !isRunning(named) && worldAt(past, step - 1).processes[named.id].pending.length === count,
  'dies.because': isRule,
  waits: isUnfinished,
  'waits.because': isUnfinished,
  'waits.reason': isUnfinished,
  held: (facts) => isRunning(facts.named) && isHeld(facts),
  'held.stopped': (facts) => !isRunning(facts.named) && isHeld(facts),
  inOutbox: isOnlyInOutbox,
  'inOutbox.because': isOnlyInOutbox,
  'inOutbox.reason': isOnlyInOutbox,
  begun: hasStatus('pending'),
  'why.begun': ({ shop, pattern }) => shop.calls.every(({ call }) => call.type === (pattern === 'saga' ? 'Do' : 'Try')),
  applied: hasRecord('applied'),
  'why.applied': hasFree,
  compensated: (facts) => hasRecord('cancelled')(facts) && hasFree(facts) && arrivals(facts, 'Do') > 0,
  'why.compensated': isRule,
  tried: hasRecord('tried'),
  'why.tried': hasFree,
  confirming: hasStatus('confirming'),
  'why.confirming': allAre('tried'),
  confirmed: hasRecord('confirmed'),
  'why.confirmed': (facts) => arrivals(facts, 'Try') > 0,
  released: hasRecord('cancelled'),
  'why.released': hasFree,
  refused: hasRecord('refused'),
  'why.refused': (facts) => hasFree(facts) && facts.free < facts.amount,
  cancelling: hasStatus('cancelling'),
  'why.cancelling': (facts) =>
    ({ refusal: arrivals(facts, 'No') > 0, timeout: arrivals(facts, 'OK') < 2, restart: facts.named.incarnation > 1 })[
      facts.cause
    ],
  empty: hasRecord('cancelled'),
  'why.empty': ({ past, step, named, disk }) =>
    worldAt(past, step - 1).processes[named.id].disk.stable.free === disk.free,
  late: (facts) => arrivals(facts, facts.call) > 0,
  'why.late': hasRecord('cancelled'),
  repeated: (facts) => arrivals(facts, facts.call) > 1,
  'why.repeated': ({ disk, order }) => recordOf(disk, order) !== undefined,
  retried: ({ named }) => isRunning(named),
  'why.retried': ({ shop, call }) => shop.calls.some((open) => open.call.type === call),
  completed: hasStatus('completed'),
  'why.completed': allAre('applied', 'confirmed'),
  cancelled: (facts) => hasStatus('cancelled')(facts) && allAre('cancelled', 'refused', undefined)(facts),
  'why.cancelled': hasNoCall,
  placed: ({ shop, order }) => shop.calls.filter(({ call }) => call.order === order).length === 2,
  'why.placed': (facts) => answersIn(facts).includes(null),
  delivered: hasNoCall,
  'why.delivered': ({ shop, services }) =>
    toArray(shop.orders).every(({ id }) => allAre('applied')({ services, order: id })),
  rejected: (facts) => answersIn(facts).includes(facts.error),
  'why.rejected': ({ error }) => error === 'BUSY',
  'key.begun': (facts) => hasStatus('pending')(facts) && facts.shop.calls.every(({ call }) => call.type === 'Try'),
  'key.confirming': (facts) => hasStatus('confirming')(facts) && allAre('tried', 'confirmed')(facts),
  'key.refused': (facts) => checks.refused(facts) && checks['why.refused'](facts),
  'key.cancelling': (facts) => checks.cancelling(facts) && checks['why.cancelling'](facts),
  'key.compensated': (facts) => checks.compensated(facts),
  'key.repeated': (facts) => checks.repeated(facts) && checks['why.repeated'](facts),
  'key.rejected': (facts) => answersIn(facts).includes('BUSY'),
  'key.applied': (facts) => checks.applied(facts) && hasFree(facts) && facts.free < 0,
};

const keyTruths = Object.fromEntries(
  Object.keys(checks)
    .filter((id) => id.startsWith('key.') || id === 'orders')
    .map((id) => [`sagas.story.${id}`, (past, _, key) => falseIn(past, key, '').length === 0]),
);

const routineIds = [
  ...['begun', 'tried', 'confirmed', 'repeated'].flatMap((id) => [`milestone.${id}`, `story.why.${id}`]),
  ...['applied', 'compensated', 'confirming', 'released', 'empty'].map((id) => `story.why.${id}`),
  ...['retried', 'completed', 'cancelled', 'placed', 'delivered'].map((id) => `story.why.${id}`),
  'story.call.repeated',
  'story.idle.because',
  'story.dies.because',
].map((id) => `sagas.${id}`);
