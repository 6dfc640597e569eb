import type { Portrait } from '../contract/describe';
import type { Act } from '../kernel/act';
import type { ProcessId } from '../kernel/ids';
import { forgottenCount } from '../kernel/losses';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import type { Step, Trace } from '../kernel/trace';
import { at } from '../kernel/vector';
import { nameIn, processOf, type World } from '../kernel/world';
import { requestLabel } from '../story/request-label';
import { durationText } from '../text/duration-text';
import type { Mark } from './exchange-types';
import type { Worlds } from './step-context';

/** What the steps of a run are read from. */
export interface Source {
  readonly trace: Trace<ProtocolTypes>;
  readonly portrait: Portrait<ProtocolTypes>;
  readonly worlds: Worlds<ProtocolTypes>;
}

/** Whether an act only chooses what happens next. */
export const isHandling = <P extends ProtocolTypes>({ type }: Act<P>): boolean =>
  type === 'byHand' || type === 'deliverNow' || type === 'timer';

export const markOf = (process: ProcessId, kind: Mark['kind'], id: string, values: Facts = {}): Mark => ({
  process,
  kind,
  says: { id, values },
});

/** Requests, faults and repairs. */
export function marksOfAct(
  { trace, portrait, worlds }: Source,
  { occurrence, index, verdict }: Step<ProtocolTypes>,
): Mark[] {
  if (occurrence.type !== 'act') return [];
  const { act } = occurrence;
  switch (act.type) {
    case 'request': {
      const asked: Mark = { process: act.process, kind: 'request', says: requestLabel(portrait, act.request) };
      return verdict === 'lost' ? [asked, markOf(act.process, 'error', 'exchange.noAnswer')] : [asked];
    }
    case 'start': {
      const names = act.voters?.map((id) => nameIn(trace, id));
      if (names) return [{ ...markOf(act.process, 'fault', 'exchange.forced', { names }), life: 'up' }];
      const isFirst = processOf(worlds(index - 1), act.process)?.incarnation === 0;
      return [{ ...markOf(act.process, 'repair', isFirst ? 'exchange.start' : 'exchange.restart'), life: 'up' }];
    }
    case 'resume':
      return [{ ...markOf(act.process, 'repair', 'exchange.resume'), life: 'up' }];
    case 'forget': {
      const count = forgottenCount(trace.protocol, processOf(worlds(index - 1), act.process)?.disk.stable, act);
      const values = { what: count === 0 ? 'nothing' : act.what, count };
      return [{ ...markOf(act.process, 'fault', 'exchange.forget', values), life: 'down' }];
    }
    case 'crash':
    case 'die':
    case 'wipe':
    case 'pause':
      return [
        { ...markOf(act.process, 'fault', `exchange.${act.type}`), life: act.type === 'pause' ? 'paused' : 'down' },
      ];
    case 'partition':
    case 'cut':
    case 'heal':
      return marksOfLinks(worlds(index - 1), worlds(index));
    case 'slowDisk':
    case 'skew':
      return [markOf(act.process, 'note', `exchange.${act.type}`, { factor: act.factor })];
    case 'slowLink':
      return [markOf(act.from, 'note', 'exchange.slowLink', { name: nameIn(trace, act.to), factor: act.factor })];
    case 'latency':
      return [
        markOf(act.from, 'note', 'exchange.latency', { name: nameIn(trace, act.to), time: durationText(act.range[1]) }),
      ];
    case 'loss': {
      const values = { name: nameIn(trace, act.to), percent: Number((act.share * 100).toFixed(2)) };
      return [markOf(act.from, act.share > 0 ? 'fault' : 'repair', 'exchange.loss', values)];
    }
    default:
      return [];
  }
}

/** Each lane says whom its process has lost or regained, so that it is still true with other lanes hidden. */
function marksOfLinks(before: World<ProtocolTypes>, after: World<ProtocolTypes>): Mark[] {
  const isCut = ({ links }: World<ProtocolTypes>, from: number, to: number): boolean => links[from]?.[to]?.cut === true;
  const { processes } = after.setup;
  const hasJoined = (i: number): boolean =>
    processes[i]?.waitsBeside === undefined || after.processes[i]?.incarnation !== 0;
  return processes.flatMap(({ id }, i) => {
    if (!hasJoined(i)) return [];
    const naming = (kind: Mark['kind'], text: string, isMeant: (j: number) => boolean): Mark[] => {
      const names = processes.filter((_, j) => hasJoined(j) && isMeant(j)).map(({ name }) => name);
      return names.length === 0 ? [] : [markOf(id, kind, text, { names })];
    };
    const isNew = (j: number): boolean => isCut(after, i, j) && !isCut(before, i, j);
    const isWhole = processes.every((_, j) => !isCut(after, i, j) && !isCut(after, j, i));
    return [
      ...naming(
        'repair',
        isWhole ? 'exchange.healed' : 'exchange.healedTo',
        (j) => isCut(before, i, j) && !isCut(after, i, j),
      ),
      ...naming('fault', 'exchange.cut', (j) => isNew(j) && isCut(after, j, i)),
      ...naming('fault', 'exchange.cutTo', (j) => isNew(j) && !isCut(after, j, i)),
    ];
  });
}

/** Answers to clients, and an exit. */
export function marksOfEffects(
  { trace, portrait }: Source,
  { effects, index }: Step<ProtocolTypes>,
  process: ProcessId,
): Mark[] {
  const marks: Mark[] = [];
  for (const effect of effects) {
    if (effect.type === 'exit') marks.push({ ...markOf(process, 'fault', 'exchange.exit'), life: 'down' });
    if (effect.type !== 'reply' && effect.type !== 'abandon') continue;
    const request = at(trace.head.world.requests, effect.request);
    // A late answer reaches no client.
    if (request?.outcome?.step !== index) continue;
    const { status, error, value } = portrait.outcome(request);
    if (effect.type === 'abandon') marks.push(markOf(process, 'error', 'exchange.noAnswer'));
    else
      marks.push({
        process,
        kind: status === 'ok' ? 'answer' : 'error',
        says: { name: 'answer', id: 'exchange.answer', values: { value: error ?? (value || 'OK') } },
      });
  }
  return marks;
}
