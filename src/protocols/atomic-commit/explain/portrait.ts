import type { LogCell, MessageFigure, ProcessFigure } from '../../../engine/contract/describe';
import type { Process, World } from '../../../engine/kernel/world';
import { fieldsOf, figureOf, portraitOf, tag } from '../../shared/portrait';
import type { CommitMessage, MessageType } from '../model/messages';
import { contextOf, isBlocked, isParticipant, placeOf } from '../model/processes';
import { decisionIn, type LogRecord, type Stable } from '../model/records';
import type { AtomicCommit, CommitContext, CoordinatorContext, ParticipantContext } from '../model/state';
import { diagrams } from './diagrams';
import { transferLabel } from './dialect/request-words';
import { coordinatorId } from './dialect/setup-reader';
import { label } from './label';
import { manner } from './manner';
import { ownTexts } from './own-texts';

const shownCells = 10;

const families: Readonly<Record<MessageType, string>> = {
  ...{ 'QUERY-TO-COMMIT': 'question', CanCommit: 'question', VOTE: 'vote' },
  ...{ PreCommit: 'precommit', ACK: 'ack', ACKNOWLEDGMENT: 'ack' },
  ...{ COMMIT: 'commit', doCommit: 'commit', ROLLBACK: 'rollback', Abort: 'rollback' },
  ...{ 'DECISION-REQUEST': 'inquiry', UNCERTAIN: 'inquiry' },
  ...{ TERMINATE: 'termination', 'STATE-REQUEST': 'termination', STATE: 'termination' },
};

export const portrait = portraitOf<AtomicCommit>({
  ...{ ...manner, families, process: processFigure, details },
  ownTexts,
  label,
  requestLabel: transferLabel,
  // Readers know the basic variant only by what it lacks.
  variant: ({ config: { variant, cooperation } }) => {
    const name = variant !== 'presumed-nothing' ? variant : cooperation ? 'asking' : 'alone';
    const id = `atomic-commit.variant.${name}`;
    return { id, values: {}, ...((name === 'book' || name === 'skeen') && { flaw: `${id}.flaw` }) };
  },
  diagrams,
});

function processFigure(process: Process<AtomicCommit>, world: World<AtomicCommit>): ProcessFigure {
  const context = contextOf(process);
  const place = placeOf(process);
  const stable = context?.stable ?? process.disk.stable;
  return {
    ...figureOf(process, place),
    phase: isBlocked(world, process) ? 'blocked' : null,
    tags: tagsOf(process, context, stable),
    ...logFigure(stable, process.disk.stable),
    arrow: context === null ? null : arrowOf(context),
    fields: context === null ? [] : fieldsOf(rowsOf(context)),
  };
}

function tagsOf(process: Process<AtomicCommit>, context: CommitContext | null, stable: Stable): ProcessFigure['tags'] {
  const tx = context?.tx ?? null;
  const transaction = tx === null ? [] : [tag('tx', `T${tx}`)];
  if (!isParticipant(process)) return transaction;
  const balance = context?.type === 'participant' ? context.balance : stable.balance;
  const isChanging = balance !== stable.balance;
  const account = tag('balance', balance, isChanging ? `${stable.balance} → ${balance}` : null);
  const lock = context?.type === 'participant' && context.lock !== null ? [tag('lock', `T${context.lock}`)] : [];
  return [account, ...lock, ...transaction];
}

function logFigure(stable: Stable, disk: Stable): Pick<ProcessFigure, 'log' | 'earlier'> {
  const from = Math.max(0, stable.log.length - shownCells);
  const log = stable.log.slice(from).map((record, i) => cellOf(record, from + i, stable, disk));
  return { log, earlier: from };
}

function cellOf(record: LogRecord, index: number, stable: Stable, disk: Stable): LogCell {
  const { type, tx, value } = record;
  const isOnDisk = disk.log.some((each) => each.type === type && each.tx === tx && each.value === value);
  const decision = decisionIn(stable.log, tx);
  const text = type === 'down' ? (value === coordinatorId ? 'C' : `P${value}`) : value;
  const title = `${type} T${tx}${text === null ? '' : ` ${text}`}`;
  return {
    key: `${index}`,
    label: text === null ? type : `${type} ${text}`,
    ...{ long: title, title, where: isOnDisk ? 'disk' : 'memory' },
    acked: null,
    committed: decision === 'commit',
    applied: decision !== null,
  };
}

/** The arrow points to the coordinator or backup whose decision the participant will follow. */
function arrowOf(context: CommitContext): ProcessFigure['arrow'] {
  if (context.type !== 'participant') return null;
  const { termination, self, hasVoted, stable, tx, config } = context;
  const backup = termination?.backup ?? null;
  const decision = decisionIn(stable.log, tx);
  if (backup !== null && backup !== self) return { to: backup, label: '', decided: decision !== null };
  return hasVoted ? { to: config.coordinator, label: 'YES', decided: decision !== null } : null;
}

const rowsOf = (context: CommitContext): readonly (readonly [string, unknown])[] => [
  ['outbox', context.outbox.length],
  ['attempts', context.attempts],
  ...(context.type === 'coordinator' ? coordinatorRows(context) : participantRows(context)),
];

const names = (ids: readonly number[]): string => ids.map((id) => `P${id}`).join(' ') || '-';
const coordinatorRows = ({ votes, acks, told, decision, queue, changes }: CoordinatorContext) =>
  [
    [
      'votes',
      Object.entries(votes)
        .map(([id, vote]) => `P${id} ${vote}`)
        .join(' ') || '-',
    ],
    ['told', names(told)],
    ['acknowledged', names(acks)],
    ['decision', decision],
    [
      'changes',
      Object.entries(changes)
        .map(([id, change]) => `P${id} ${change}`)
        .join(' ') || '-',
    ],
    ['queued', queue.length],
  ] as const;

const participantRows = (knows: ParticipantContext) =>
  [
    ['balance', knows.balance],
    ['change', knows.change],
    ['lock', knows.lock === null ? null : `T${knows.lock}`],
    ['readersWaiting', knows.readers.length],
    ['votedYes', knows.hasVoted],
    ['cameBack', knows.isRecovered],
    ['committable', knows.isCommittable],
    ['suspects', names(knows.termination?.suspects ?? [])],
    [
      'backup',
      knows.termination?.backup === null || knows.termination === null ? null : `P${knows.termination.backup}`,
    ],
  ] as const;

function details(message: CommitMessage): Partial<MessageFigure> {
  const label = labelOf(message);
  const fields = { tx: `T${message.tx}`, ...('change' in message ? { change: label } : {}) };
  return { name: message.type.replaceAll('-', ' '), label, fields };
}

function labelOf(message: CommitMessage): string {
  switch (message.type) {
    case 'VOTE':
      return message.vote;
    case 'STATE':
      return message.state;
    case 'QUERY-TO-COMMIT':
    case 'CanCommit':
      return message.change > 0 ? `+${message.change}` : String(message.change);
    default:
      return '';
  }
}
