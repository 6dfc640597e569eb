import {
  type Algorithm,
  algorithmOf,
  type Handler,
  type Handling,
  type Line,
  type Value,
} from '../../../engine/contract/algorithm';
import type { RuleId } from '../../../engine/kernel/protocol';
import { last } from '../../../engine/kernel/vector';
import type { Setup } from '../../../engine/kernel/world';
import type { TextFiles, Texts } from '../../package';
import { decidesIf, did, effectsOf, namesOf, none } from '../../shared/algorithm';
import { sources } from '../model/rules';
import type { Milestone, Pattern, Shop } from '../model/state';
import { cardVariables } from './card-variables';

const catalogue = 'sagas-algorithm';

export const texts = (): TextFiles => import.meta.glob<Texts>('./words/*.json', { import: 'default' });
export const catalogueOf = (): string => catalogue;

type Part = Omit<Handler<Shop>, 'source'>;

/** The amounts that a step has changed, or whom the order service must still call. */
function changeIn({ kind, setup, before, after }: Handling<Shop>): Value {
  const [old, now] = [before.context.database, after.context.database];
  if (kind === 'order') return namesOf(setup, [...new Set(now.calls.map(({ to }) => to))]);
  const column = old.free === now.free ? 'frozen' : 'free';
  return `${old[column]} → ${now[column]}`;
}

/** A line for an action of the charts. It has the name of that action. */
const does = (id: string, uses: readonly string[], ...rules: readonly RuleId[]): Line<Shop> => ({
  id,
  rules,
  uses,
  ran: (step) => did(step, id) && { value: changeIn(step), decides: true },
});

/** A condition that holds if this action has run. It ends the handler. */
const exits = (id: string, uses: readonly string[], ...rules: readonly RuleId[]): Line<Shop> => ({
  id,
  rules,
  uses,
  ends: true,
  ran: (step) => decidesIf(did(step, id)),
});

const ofOrder = (id: string, on: readonly string[], ...lines: readonly Line<Shop>[]): Part => ({
  id: `on.${id}`,
  group: 'group.order',
  on,
  when: ({ kind }) => kind === 'order',
  lines,
});
const ofService = (event: string, ...lines: readonly Line<Shop>[]): Part => ({
  id: `on.${event}`,
  group: 'group.services',
  on: [event],
  when: ({ kind }) => kind !== 'order',
  lines,
});

const repeated = exits('answerAgain', ['record'], 'idempotent');
const firstChecks = [
  repeated,
  exits('refuseLate', ['record'], 'late-try'),
  exits('refuse', ['available', 'amount'], 'too-little'),
];
const undoChecks = [repeated, exits('noteCancel', ['record'], 'empty-cancel')];
const apply = does('apply', ['available', 'amount'], 'commits-locally');
const answers: Line<Shop> = { id: 'answer', ran: () => true };

const call: Line<Shop> = { id: 'call', uses: ['calls'], ran: (step) => did(step, 'call') };
const retry = exits('retry', ['calls'], 'retries');
const noteAnswer = does('noteAnswer', ['calls']);
const reject = exits('reject', []);
const begin = ofOrder('order', ['request'], reject, does('begin', ['status', 'calls']), call);
const ends = [exits('complete', ['status']), exits('close', ['status'])];
const turnBack = exits('turnBack', ['status', 'calls'], 'gives-up');
const cancelAll = exits('cancelAll', ['status', 'calls'], 'gives-up');
const ifDualWrite = (line: Line<Shop>): Line<Shop> => ({
  ...line,
  isIn: ({ rulesOff }) => rulesOff.includes('same-transaction'),
});

const handlers: Readonly<Record<Pattern, readonly Part[]>> = {
  saga: [
    begin,
    ofOrder('OK', ['OK'], ...ends, noteAnswer, call),
    ofOrder('No', ['No'], exits('close', ['status']), turnBack),
    ofOrder('timeout', ['answer', 'start'], turnBack, retry),
    ofService('Do', ...firstChecks, apply, answers),
    ofService('Undo', ...undoChecks, does('compensate', ['available', 'amount'], 'compensates'), answers),
  ],
  tcc: [
    begin,
    ofOrder('OK', ['OK'], exits('confirmAll', ['status', 'calls'], 'all-tried'), ...ends, noteAnswer),
    ofOrder('No', ['No'], cancelAll),
    ofOrder('timeout', ['answer', 'start'], cancelAll, retry),
    ofService('Try', ...firstChecks, does('freeze', ['available', 'frozen', 'amount'], 'freezes'), answers),
    ofService('Confirm', repeated, does('spend', ['frozen', 'amount']), answers),
    ofService('Cancel', ...undoChecks, does('release', ['available', 'frozen', 'amount']), answers),
  ],
  outbox: [
    ofOrder(
      'order',
      ['request'],
      reject,
      does('place', ['status', 'calls'], 'same-transaction'),
      ifDualWrite(does('placeAlone', ['status'])),
      call,
    ),
    ofOrder('OK', ['OK'], noteAnswer, exits('rest', ['calls'])),
    ofOrder('timeout', ['answer', 'start'], retry),
    ofService('Event', repeated, apply, answers),
  ],
};

const ofAll: readonly Part[] = [
  ofService('request', reject, exits('read', ['available']), does('take', ['available'])),
  {
    id: 'on.synced',
    group: 'group.all',
    on: ['synced'],
    lines: [
      {
        id: 'finishCommit',
        ran: (step) => ({ value: namesOf(step.setup, [...new Set(effectsOf(step, 'send').map(({ to }) => to))]) }),
      },
      ifDualWrite(does('writeMessages', ['calls'])),
    ],
  },
];

function variables(
  { context: { kind, database } }: Shop['state'],
  setup: Setup<Shop>,
): Readonly<Record<string, Value>> {
  const { orders, calls, free, frozen, lastRecord: record } = database;
  if (kind === 'order')
    return { status: last(orders)?.status ?? none, calls: namesOf(setup, [...new Set(calls.map(({ to }) => to))]) };

  return {
    available: free,
    ...(setup.config.pattern === 'tcc' && { frozen }),
    record: record === null ? none : `#${record.order} ${record.state}`,
  };
}

/** The story tells a commit once it is on disk, which is a step after its decision. */
const linesOfClaims = {
  begun: ['begin'],
  applied: ['apply'],
  compensated: ['compensate'],
  tried: ['freeze'],
  confirmed: ['spend'],
  released: ['release'],
  refused: ['refuse'],
  empty: ['noteCancel'],
  late: ['refuseLate'],
  repeated: ['answerAgain'],
  confirming: ['confirmAll'],
  cancelling: ['turnBack', 'cancelAll'],
  completed: ['complete'],
  cancelled: ['close'],
  placed: ['place'],
  placedAlone: ['placeAlone'],
  queued: ['writeMessages'],
  delivered: ['rest'],
  taken: ['take'],
} satisfies Partial<Record<Milestone, readonly string[]>>;

const algorithmFor = (pattern: Pattern): Algorithm =>
  algorithmOf<Shop>({
    catalogue,
    variables,
    cardVariables,
    linesOfClaims,
    handlers: [...handlers[pattern], ...ofAll].map((handler) => ({ ...handler, source: sources[pattern] })),
  });

export const algorithms = { saga: algorithmFor('saga'), tcc: algorithmFor('tcc'), outbox: algorithmFor('outbox') };
