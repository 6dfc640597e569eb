import type { Claim } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf } from '../../../../engine/kernel/run';
import { at, toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { story } from '../../explain/story/story';
import type { CommitTrace } from '../properties/chaos';
import { statesOf } from './evidence';

/**
 * Checks the reasons that name processes, disks or clients. Like the checks of claims, they read messages and disks, and
 * not the milestones that the story reads.
 */
export function isReasonTrue(trace: CommitTrace, { because }: Claim): boolean {
  const check = because && checks[because.id.replace('atomic-commit.story.claim.', '')];
  return check ? check(trace, because.values) : true;
}

type Check = (trace: CommitTrace, values: Claim['says']['values']) => boolean;

const transaction = ({ milestones }: CommitTrace): number =>
  Number(toArray(milestones).findLast(({ milestone }) => milestone === 'transactionStarted')?.facts.tx ?? 0);

/** Whether the text names only these processes. */
const areAmong = (
  trace: CommitTrace,
  values: Claim['says']['values'],
  key: string,
  ids: readonly ProcessId[],
): boolean =>
  Number(values[`${key}Count`]) <= ids.length &&
  [1, 2].every((n) => values[`${key}${n}`] === '' || ids.some((id) => nameIn(trace, id) === values[`${key}${n}`]));

/** Whether it names all of them. */
const names: typeof areAmong = (trace, values, key, ids) =>
  values[`${key}Count`] === ids.length && areAmong(trace, values, key, ids);

/** The votes and the PreCommit of a participant in a transaction, in order. */
function talkOf(trace: CommitTrace, id: ProcessId, tx: number): string {
  return toArray(trace.steps)
    .filter((step) => actorOf(step) === id)
    .flatMap(({ occurrence, effects }) => [
      ...(occurrence.type === 'event' && occurrence.event.kind === 'message' && occurrence.event.message.tx === tx
        ? [occurrence.event.message.type]
        : []),
      ...effects.flatMap((effect) =>
        effect.type === 'send' && effect.message.type === 'VOTE' && effect.message.tx === tx
          ? [effect.message.vote]
          : [],
      ),
    ])
    .join(' ');
}
const talking = (trace: CommitTrace, pattern: RegExp, tx = transaction(trace)): readonly ProcessId[] =>
  trace.setup.config.participants.filter((id) => pattern.test(talkOf(trace, id, tx)));

const allSaidYes: Check = (trace) => talking(trace, /YES/).length === trace.setup.config.participants.length;

const absent: Check = (trace, values) => {
  const down = trace.head.world.processes.filter((process) => process.kind === 'participant' && !isRunning(process));
  const open = down.filter(({ disk: { stable } }) =>
    stable.log.some(
      ({ tx, type }) =>
        type === 'redo' && stable.log.every((other) => other.tx !== tx || !/^(commit|abort)$/.test(other.type)),
    ),
  );
  return names(
    trace,
    values,
    'absent',
    open.map(({ id }) => id),
  );
};

type Log = CommitTrace['head']['world']['processes'][number]['disk']['stable']['log'];
const participantsWith = ({ head }: CommitTrace, isWanted: (log: Log) => boolean): readonly ProcessId[] =>
  head.world.processes.flatMap(({ id, kind, disk }) =>
    kind === 'participant' && isWanted(disk.stable.log) ? [id] : [],
  );
const isDecided = (log: Log, wanted: number): boolean =>
  log.some(({ tx, type }) => tx === wanted && /^(commit|abort)$/.test(type));
/** The newest transaction of a participant can be older than that of the coordinator. */
const prepared = (trace: CommitTrace): readonly ProcessId[] =>
  participantsWith(trace, (log) => log.some(({ tx, type }) => type === 'prepared' && !isDecided(log, Number(tx))));
/** The transaction for which the first blocked participant waits. */
function awaited(trace: CommitTrace, { who1 }: Claim['says']['values']): number {
  const process = trace.head.world.processes.find(({ id }) => nameIn(trace, id) === who1);
  return Number(isRunning(process) ? process.state.context.tx : null);
}
const knowing = (trace: CommitTrace, tx: number): readonly ProcessId[] =>
  participantsWith(trace, (log) => isDecided(log, tx));
/** The participants whose No has reached the coordinator before it decided. */
function refusing(trace: CommitTrace): readonly ProcessId[] {
  const tx = transaction(trace);
  const decided = statesOf(trace, trace.setup.config.coordinator).find(
    ({ context }) => context.tx === tx && context.type === 'coordinator' && context.decision !== null,
  )?.context;
  return talking(trace, /\bNO\b/).filter((id) => decided?.type === 'coordinator' && decided.votes[id] === 'NO');
}
/** The participants that have answered PreCommit with No, or have crashed before they could send it. */
const failing = (trace: CommitTrace): readonly ProcessId[] =>
  talking(trace, /PreCommit/).filter(
    (id) =>
      talking(trace, /PreCommit.* NO/).includes(id) ||
      statesOf(trace, id).some(({ context: { outbox } }) =>
        outbox.some(
          ({ message }) => message.type === 'VOTE' && message.vote === 'NO' && message.tx === transaction(trace),
        ),
      ),
  );
const down = ({ setup, head }: CommitTrace): readonly ProcessId[] =>
  setup.config.participants.filter((id) => !isRunning(processOf(head.world, id)));

const hadVotes = (trace: CommitTrace): boolean =>
  statesOf(trace, trace.setup.config.coordinator).some(
    ({ context }) =>
      context.tx === transaction(trace) && context.type === 'coordinator' && Object.keys(context.votes).length > 0,
  );

const hasCommitRecord = (trace: CommitTrace): boolean =>
  participantsWith(trace, (log) => log.some(({ tx, type }) => tx === transaction(trace) && type === 'commit')).length >
  0;

const checks: Readonly<Record<string, Check>> = {
  // The coordinator answers from a record if it has one that is not ended.
  'answered.presumed': (trace, { name }) => {
    const tx = awaited(trace, { who1: name ?? '' });
    const log = processOf(trace.head.world, trace.setup.config.coordinator)?.disk.stable.log ?? [];
    return !isDecided(log, tx) || log.some((record) => record.tx === tx && record.type === 'end');
  },
  'abort.no': (trace, values) =>
    names(trace, values, 'who', refusing(trace)) && talking(trace, /YES.* NO/).length === 0,
  'abort.late': (trace, values) => names(trace, values, 'who', talking(trace, /PreCommit.* NO/)),
  'blocked.because': (trace, values) => areAmong(trace, values, 'who', prepared(trace)),
  // Until the message has arrived, nobody has been told.
  'blocked.told': (trace, values) =>
    areAmong(trace, values, 'those', talking(trace, /COMMIT$|COMMIT |ROLLBACK/, awaited(trace, values))),
  // Who only knows the outcome has no lock, and its card says so.
  'blocked.unasked': (trace, { those1 }) =>
    trace.head.world.processes.some(
      (process) => nameIn(trace, process.id) === those1 && story.place(process, trace.head.world).role !== 'locked',
    ),
  'blocked.lost': (trace, values) =>
    names(
      trace,
      values,
      'those',
      knowing(trace, awaited(trace, values)).filter((id) => down(trace).includes(id)),
    ),
  'blocked.either': (trace, values) => names(trace, values, 'those', down(trace)),
  'blocked.absent': (trace, values) => names(trace, values, 'those', down(trace)),
  'broken.remains': (trace, values) => {
    const { world } = trace.head;
    const sum = toArray(trace.violations).find(({ invariant }) => invariant === 'sum-of-accounts')?.facts;
    const now = world.processes
      .filter(({ kind }) => kind === 'participant')
      .reduce((total, each) => total + (isRunning(each) ? each.state.context : each.disk).stable.balance, 0);
    const off = values.money === 'same' ? 0 : Number(values.amount) * (values.money === 'missing' ? 1 : -1);
    return (
      Number(values.commitCount) > 0 &&
      Number(values.abortCount) > 0 &&
      (off === 0 || Number(sum?.before) - now === off)
    );
  },
  'learnt.because': ({ steps, setup }) =>
    toArray(steps).some(
      (step) =>
        actorOf(step) === setup.config.coordinator &&
        step.effects.some((effect) => effect.type === 'send' && effect.message.type === 'DECISION-REQUEST'),
    ),
  // In three phases, the participants can commit without a commit record of the coordinator.
  'foundNothing.because': ({ setup }) => !['book', 'skeen'].includes(setup.config.variant),
  'foundNothing.skeen': (trace) => trace.setup.config.variant === 'skeen' && talking(trace, /PreCommit/).length === 0,
  // Skeen's coordinator can know: without PreCommit on its disk, no participant has committed.
  'foundNothing.unsafe': ({ setup }) =>
    setup.config.variant === 'book' ||
    setup.rulesOff.includes(setup.config.variant === 'skeen' ? 'precommit-before-commit' : 'decision-before-sent'),
  'returns.forgot.because': (trace) => !hasCommitRecord(trace),
  'returns.forgot.wrong': hasCommitRecord,
  'dies.undecided.because': hadVotes,
  'dies.undecided.early': (trace) => !hadVotes(trace),
  'broken.partly': (trace, values) => names(trace, values, 'who', talking(trace, /PreCommit/)),
  'broken.returned': ({ head, setup }) => (processOf(head.world, setup.config.coordinator)?.incarnation ?? 0) > 1,
  'broken.failed': (trace, values) => names(trace, values, 'who', failing(trace)),
  'dies.decided.because': (trace, { client, disk }) => {
    const { head, setup } = trace;
    const tx = transaction(trace);
    const coordinator = head.world.processes.find(({ id }) => id === setup.config.coordinator);
    const log = coordinator?.disk.stable.log ?? [];
    const isOnDisk = log.some((record) => record.tx === tx && /^(commit|abort)$/.test(record.type));
    const isAnswered = at(head.world.requests, tx - 1)?.outcome?.type === 'answered';
    return isRunning(coordinator) || ((disk === 'yes') === isOnDisk && (client === 'yes') === isAnswered);
  },
  ...Object.fromEntries(
    [
      ...['precommits.skeen', 'precommitted.skeen.because', 'dies.telling.book', 'dies.telling.skeen'],
      ...['leads.commit.because', 'last.precommitted', 'returns.precommitted.because'],
    ].map((id) => [id, allSaidYes]),
  ),
  peer: (trace, { name, from }) =>
    toArray(trace.steps).some(
      ({ occurrence }) =>
        occurrence.type === 'event' &&
        nameIn(trace, occurrence.process) === name &&
        occurrence.event.kind === 'message' &&
        nameIn(trace, occurrence.event.from) === from &&
        /^(COMMIT|ROLLBACK|doCommit|Abort)$/.test(occurrence.event.message.type),
    ),
  'all.absent': absent,
  'all.absentTimer': absent,
};
