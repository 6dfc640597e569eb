import { noOwnTexts, type ProcessFigure } from '../../../engine/contract/describe';
import { toArray } from '../../../engine/kernel/vector';
import { nameIn, type Process, type World } from '../../../engine/kernel/world';
import { fieldsOf, figureOf, portraitOf, tag } from '../../shared/portrait';
import { recordsIn, type Shop } from '../model/state';
import { diagrams } from './diagrams';
import { label } from './label';
import { say, stateOf, writeRequest } from './situation';

export const portrait = portraitOf<Shop>({
  catalogue: 'sagas',
  families: {
    Do: 'question',
    Try: 'question',
    Confirm: 'commit',
    Event: 'commit',
    Undo: 'rollback',
    Cancel: 'rollback',
    OK: 'ack',
    No: 'ack',
  },
  idFacts: new Set(['to', 'service']),
  process: processFigure,
  details: (message) => ({
    label: 'amount' in message ? String(message.amount) : message.call,
    fields: { ...message },
  }),
  diagrams,
  label,
  request: writeRequest,
  requestLabel: (request) => (request.type === 'order' ? say('label.order', { count: request.amount }) : null),
  weight: ({ type }) => (type === 'milestone' ? 1 : 0),
  ownTexts: {
    ...noOwnTexts,
    remarks: { idempotent: ['saves'], 'empty-cancel': ['saves'], 'late-try': ['saves'], 'same-transaction': ['saves'] },
    missing: {
      idempotent: ['Do', 'Try', 'Event'],
      'empty-cancel': ['Undo', 'Cancel'],
      'late-try': ['Do', 'Try'],
      'same-transaction': ['request'],
    },
  },
});

const shownRows = 5;
const newest = (rows: readonly string[]): string | null => rows.slice(-shownRows).join(', ') || null;

function processFigure(process: Process<Shop>, world: World<Shop>): ProcessFigure {
  const { orders, calls, free, frozen } = process.disk.stable;
  const figure = figureOf(process, stateOf(process));
  if (process.kind === 'order')
    return {
      ...figure,
      tags: [tag('calls', calls.length)],
      fields: fieldsOf([
        ['orders', newest(toArray(orders, orders.length - shownRows).map(({ id, status }) => `#${id} ${status}`))],
        ['calls', newest(calls.map(({ to, call }) => `${call.type} → ${nameIn(world, to)}`))],
      ]),
    };
  return {
    ...figure,
    tags: [tag('free', free), ...(world.setup.config.pattern === 'tcc' ? [tag('frozen', frozen)] : [])],
    fields: fieldsOf([
      ['records', newest(recordsIn(process.disk.stable).map(({ order, state }) => `#${order} ${state}`))],
    ]),
  };
}
