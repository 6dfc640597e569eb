import { type Era, lifeOf, type Place, type Token } from '../../../engine/contract/story';
import type { Sentence } from '../../../engine/kernel/sentence';
import { last } from '../../../engine/kernel/vector';
import { isRunning, nameIn, type Process, type Running, type World } from '../../../engine/kernel/world';
import { placeCache, plainPlace } from '../../shared/story';
import type { Call, Database, Shop, StepRecord } from '../model/state';
import { inWords } from './label';
import { signed } from './ledger';
import { say, shownRecord, stateOf } from './situation';

const eras: Readonly<Record<Call['type'], Era>> = {
  Do: 'commit',
  Confirm: 'commit',
  Event: 'commit',
  Try: 'none',
  Undo: 'abort',
  Cancel: 'abort',
};

/** A call looks like the record that it leaves on the disk of its receiver. */
export const markOf = (type: Call['type'], label: string): Token => ({
  form: 'entry',
  label,
  era: eras[type],
  final: type !== 'Try',
  wave: '',
});
const answerMark = (type: 'OK' | 'No'): Token => ({
  form: type === 'OK' ? 'yes' : 'no',
  label: type,
  name: type,
  era: 'none',
  final: false,
  wave: '',
});

export function tokens(message: Shop['message'], { setup }: World<Shop>): readonly Token[] {
  const mark =
    'amount' in message
      ? { ...markOf(message.type, callLabel(message)), drawn: inWords(message, setup) }
      : answerMark(message.type);
  return [{ ...mark, wave: `${message.type} ${message.order}` }];
}

/** With what it asks to add to the available amount. A Confirm spends what is frozen already. */
function callLabel({ type, amount }: Call): string {
  return `${type} ${type === 'Confirm' ? amount : signed(type === 'Undo' || type === 'Cancel' ? amount : -amount)}`;
}

export const recordMark = ({ state, type }: StepRecord): Token =>
  state === 'refused' ? answerMark('No') : { ...markOf(type, type), drawn: say(`cause.${type}`) };

const cached = placeCache<Shop>();

export function place(process: Process<Shop>, world: World<Shop>): Place {
  const { stable } = process.disk;
  const record = shownRecord(stable, world);
  return cached(process, [record?.order], () => ({
    ...plainPlace,
    life: lifeOf(process),
    stance: isRunning(process) ? [stanceOf(process, record)] : [],
    kept: process.kind === 'order' ? orderDisk(stable, world) : serviceDisk(stable, record, world),
  }));
}

function stanceOf(process: Running<Shop>, record: StepRecord | null): Sentence {
  const isWriting = process.disk.writing !== null;
  // Below the title "Order", "commits" would read as the outcome.
  if (process.kind === 'order') return say(isWriting ? 'story.saving' : `chart.${stateOf(process)}`);
  if (isWriting) return say('story.committing');
  return record === null ? say('chart.idle') : say(`story.stance.${record.state}`, { amount: record.amount });
}

/** The newest order, and a mark for each service that must still answer. */
function orderDisk({ orders, calls }: Database, world: World<Shop>): Place['kept'] {
  const order = last(orders);
  if (order === undefined) return [say('story.kept.noOrder')];
  const marks = [...new Map(calls.map(({ to, call }) => [to, call.type]))].map(([to, type]): Token => {
    const count = calls.filter((each) => each.to === to).length;
    const name = nameIn(world, to);
    const caption = say('story.kept.calls', { count, name });
    return { ...markOf(type, `${count > 1 ? count : ''}→${name}`), final: false, caption };
  });
  return [say('story.kept.order', { order: order.id, status: order.status }), ...marks];
}

function serviceDisk({ free, frozen }: Database, record: StepRecord | null, { setup }: World<Shop>): Place['kept'] {
  const marks = record === null ? [] : [recordMark(record)];
  return [
    setup.config.pattern === 'tcc' ? say('story.kept.frozen', { free, frozen }) : say('story.kept.free', { free }),
    ...marks,
  ];
}
