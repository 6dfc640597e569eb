import type { Diagram } from '../../../engine/contract/diagram';
import type { Setup } from '../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../shared/diagram';
import { orderMachines, serviceMachines } from '../model/protocol';
import type { Pattern, Shop } from '../model/state';
import { shownState } from './situation';

const restarts = [
  'Pending',
  'Confirming',
  'Cancelling',
  'Completed',
  'Cancelled',
  'Applied',
  'Tried',
  'Confirmed',
  'Refused',
];

const planOf = (rows: readonly string[], labels: Plan['labels']): Plan => ({
  grids: [rows.join('\n')],
  labels: { 'down > idle': 'starts', ...labels },
  folds: { starting: 'down' },
  tones: {
    pending: 'waiting',
    sending: 'waiting',
    tried: 'waiting',
    completed: 'good',
    applied: 'good',
    confirmed: 'good',
    cancelled: 'bad',
    refused: 'bad',
  },
  causes: {
    ...Object.fromEntries(restarts.map((state) => [`was${state}`, 'onDisk'])),
    ...Object.fromEntries(['Do', 'Undo', 'Try', 'Confirm', 'Cancel', 'Event', 'No'].map((type) => [type, type])),
    hasCalls: 'onDisk',
    isOrder: 'order',
    hasUnwritten: 'order',
    answer: 'timeout',
    hasTooLittle: 'tooLittle',
    isEmpty: 'empty',
  },
});

const undoing = { 'idle > pending': 'order', 'pending > cancelling': 'noOrTimeout', 'cancelling > cancelled': 'allOk' };
const refusing = { 'idle > refused': 'tooLittle', 'idle > cancelled': 'empty' };

const orderPlans: Readonly<Record<Pattern, Plan>> = {
  saga: planOf(['idle pending completed', 'down cancelling cancelled'], { ...undoing, 'pending > completed': 'allOk' }),
  tcc: planOf(['. confirming completed', 'idle pending .', 'down cancelling cancelled'], {
    ...undoing,
    'pending > confirming': 'allOk',
    'confirming > completed': 'allOk',
  }),
  outbox: planOf(['idle sending', 'down .'], { 'idle > sending': 'order', 'sending > idle': 'allOk' }),
};

const servicePlans: Readonly<Record<Pattern, Plan>> = {
  saga: planOf(['down idle applied', 'refused idle cancelled'], {
    ...refusing,
    'idle > applied': 'Do',
    'applied > cancelled': 'Undo',
  }),
  tcc: planOf(['down . confirmed', 'idle idle tried', 'refused cancelled cancelled'], {
    ...refusing,
    'idle > tried': 'Try',
    'tried > confirmed': 'Confirm',
    'tried > cancelled': 'Cancel',
  }),
  outbox: planOf(['idle applied', 'down .'], { 'idle > applied': 'Event' }),
};

const firstCalls: Readonly<Record<string, string>> = { Do: 'idle', Try: 'idle', Event: 'idle', tooLittle: 'idle' };

export function diagrams({ processes, rulesOff, config: { pattern } }: Setup<Shop>): readonly Diagram[] {
  const order: Plan = { ...orderPlans[pattern], origins: pattern === 'outbox' ? {} : { order: 'idle' } };
  // Without a rule, a late or repeated call really leaves the final state of its order.
  const service: Plan = { ...servicePlans[pattern], origins: rulesOff.length > 0 ? {} : firstCalls };
  return [
    diagramOf('order', orderMachines[pattern], processes.slice(0, 1), order),
    { ...diagramOf('services', serviceMachines[pattern], processes.slice(1), service), shownState },
  ];
}
