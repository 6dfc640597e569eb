import { mapDelete, mapGet, mapSet } from '../../../../engine/kernel/persistent-map';
import { emptyVector, push, toArray } from '../../../../engine/kernel/vector';
import { know, reach, reply, startTimer } from '../../../shared/turn';
import { shortZxid, type Zxid } from '../../../zookeeper/model/zxid';
import { type Answer, type Call, pathOf } from '../calls';
import { workOf } from '../shell/compounds';
import { clientConfigText, refused, resultOf } from '../shell/output';
import { noRequest, type ServiceMessage, type ServiceResult } from '../state';
import { belowChroot, complaintAbout } from './paths';
import { type ClientContext, type ClientTurn, hasEnded, isConnected, type Job, type Packet } from './state';

/** A client gives up a silent server after two thirds of its timeout. So a third is left to find another one. */
export const readTimeout = ({ timeout }: ClientContext): number => Math.floor((timeout * 2) / 3);
/** The longest pause between two pings, in milliseconds (MAX_SEND_PING_INTERVAL). */
const longestSilence = 10_000;

export const awaitPing = (turn: ClientTurn): void =>
  startTimer(turn, 'ping', Math.min(readTimeout(turn.context) / 2, longestSilence));

export function send(turn: ClientTurn, message: ServiceMessage): void {
  const { server, connection } = turn.context;
  if (server !== null && connection !== null) turn.effects.push({ type: 'send', to: server, connection, message });
}

/** Sends packets. Any packet keeps the session alive, so the next ping can wait. */
export function transmit(turn: ClientTurn, packets: readonly Packet[]): void {
  for (const { xid, call, request } of packets) send(turn, { type: 'CALL', xid, call, request });
  know(turn, { pending: turn.context.pending.concat(packets) });
  awaitPing(turn);
}

export function packetsOf(turn: ClientTurn, calls: readonly Call[], job: Job | null): readonly Packet[] {
  const { nextXid } = turn.context;
  const request = typeof job?.by === 'number' ? job.by : noRequest;
  know(turn, { nextXid: nextXid + calls.length });
  return calls.map((call, i) => ({ xid: nextXid + i, call, job: job?.id ?? null, request }));
}

/** Begins a command. The client does not wait for earlier ones, but sends all calls in their order. */
export function startJob(turn: ClientTurn, command: Job['command'], by: Job['by']): void {
  const { nextJob: id, jobs } = turn.context;
  const job: Job = { id, by, command, rounds: [], answers: emptyVector(), calls: 0 };
  know(turn, { nextJob: id + 1, jobs: [...jobs, job] });
  proceed(turn, job, null);
}

/** The next calls of a job, or its result. */
function nextOf({ command, rounds }: Job): readonly Call[] | ServiceResult {
  if (command.type === 'call') {
    const answer = rounds[0]?.[0];
    if (answer === undefined) return [command.call];
    const result = resultOf(command.call, answer, null, command.withStat);
    if (!command.isForClients) return result;
    const shown = { ...answer, data: clientConfigText(answer.data ?? '') };
    return { ...result, output: resultOf(command.call, shown, null, command.withStat).output };
  }
  const work = workOf(command);
  return rounds.reduce((_, answers) => work.next(answers), work.next()).value;
}

function proceed(turn: ClientTurn, job: Job, zxid: Zxid | null): void {
  const next = nextOf(job);
  if ('output' in next) return finish(turn, job, { ...next, zxid });
  const { options, state, jobs } = turn.context;
  const complaint = job.command.complaint ?? (options.raw ? undefined : next.map(complaintAbout).find(Boolean));
  if (complaint) return finish(turn, job, refused('BADARGUMENTS', complaint));
  const unguarded = options.raw ? undefined : next.find((call) => 'acl' in call && call.acl.length === 0);
  if (unguarded !== undefined) {
    const cause = unguarded.type === 'create' ? 'KeeperErrorCode = InvalidACL\n' : '';
    return finish(turn, job, refused('INVALIDACL', `${cause}Acl is not valid : null`));
  }
  if (hasEnded(turn.context))
    return finish(turn, job, refused(state === 'AuthFailed' ? 'AUTHFAILED' : 'SESSIONEXPIRED', 'Not connected'));
  const started: Job = { ...job, answers: emptyVector(), calls: next.length };
  know(turn, { jobs: jobs.map((each) => (each.id === job.id ? started : each)) });
  const calls = next.map((call) => belowChroot(options.chroot, call));
  const packets = packetsOf(turn, calls, job);
  if (isConnected(turn.context)) transmit(turn, packets);
  else know(turn, { outgoing: turn.context.outgoing.concat(packets) });
}

/** One call of a job has its answer. `zxid` is null if that has not come from a server. */
export function answerJob(turn: ClientTurn, id: number | null, answer: Answer, zxid: Zxid | null): void {
  const { jobs } = turn.context;
  const job = jobs.find((each) => each.id === id);
  if (job === undefined) return;
  const answers = push(job.answers, answer);
  if (answers.length === job.calls) return proceed(turn, { ...job, rounds: [...job.rounds, toArray(answers)] }, zxid);
  know(turn, { jobs: jobs.map((each) => (each === job ? { ...job, answers } : each)) });
}

/** The longest value in a milestone. Data can be a megabyte long. */
const longestValue = 80;

function finish(turn: ClientTurn, { id, by, command }: Job, result: ServiceResult): void {
  const { jobs, program } = turn.context;
  const { error, value, zxid } = result;
  know(turn, { jobs: jobs.filter((each) => each.id !== id) });
  const what =
    'call' in command
      ? { call: command.call.type, path: pathOf(command.call) }
      : { call: command.type, path: command.path };
  const asker = typeof by === 'number' ? { by: 'user', request: by } : { by };
  reach(turn, 'replied', {
    ...what,
    ...asker,
    error,
    value: value?.slice(0, longestValue) ?? null,
    zxid: zxid === null ? null : shortZxid(zxid),
  });
  if (by === 'listener') return noteVersion(turn, what.path ?? '', result);
  if (by === 'recipe') return know(turn, { program: program && { ...program, result } });
  // The page counts only this as an unknown outcome.
  if (error === 'CONNECTIONLOSS') turn.effects.push({ type: 'abandon', request: by });
  else reply(turn, by, { ...result, output: [...(command.warnings ?? []), result.output].filter(Boolean).join('\n') });
  if (turn.context.options.listeners !== 'none' && what.call === 'getData') noteVersion(turn, what.path ?? '', result);
}

/** A gap in the versions shows what a listener has missed. */
function noteVersion(turn: ClientTurn, path: string, { answer, error, value }: ServiceResult): void {
  const { heard } = turn.context;
  if (error === 'NONODE') know(turn, { heard: mapDelete(heard, path) });
  if (answer?.data === undefined || answer.stat === undefined) return;
  const { version } = answer.stat;
  const count = version - (mapGet(heard, path) ?? version) - 1;
  if (count > 0) reach(turn, 'missed', { path, count, value: value?.slice(0, longestValue) ?? null });
  know(turn, { heard: mapSet(heard, path, version) });
}
