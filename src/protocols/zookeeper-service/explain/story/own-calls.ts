import type { Receipt } from '../../../../engine/contract/receipt';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { foldSteps } from '../../../shared/receipts/fold-steps';
import { type Call, isWrite } from '../../model/calls';
import { noRequest, type Service } from '../../model/state';
import { answerText } from '../call-text';

/** A call of a recipe or a listener. The requests of the world have only those of the user. */
interface OwnCall extends Pick<Receipt, 'askedAt' | 'heard' | 'heardAt' | 'answer'> {
  readonly xid: number;
  readonly call: Call;
}

/** The last one of each client. */
export const ownCallsIn = foldSteps<Service, Readonly<Record<number, OwnCall>>>({}, (calls, step) => {
  const client = actorOf(step);
  if (client === null) return calls;
  const before = calls[client];
  const changed = sentIn(step) ?? (before?.heard === 'waiting' ? endedIn(step, before) : null);
  return changed === null ? calls : { ...calls, [client]: changed };
});

function sentIn({ effects, index }: Step<Service>): OwnCall | null {
  for (const effect of effects.toReversed()) {
    if (effect.type !== 'send' || effect.message.type !== 'CALL') continue;
    const { xid, call, request } = effect.message;
    // The library itself sets watches again with a negative xid, and closes a session before it opens another.
    if (request === noRequest && xid >= 0 && call.type !== 'closeSession')
      return { xid, call, askedAt: index, heard: 'waiting', heardAt: null, answer: null };
  }
  return null;
}

function endedIn(step: Step<Service>, open: OwnCall): OwnCall | null {
  const { occurrence, effects, index: heardAt } = step;
  const message = arrivalIn(step)?.message;
  if (message?.type === 'REPLY' && message.xid === open.xid) {
    const { error, data, names } = message.answer;
    const value = isWrite(open.call) || (data ?? names) === undefined ? null : answerText(message.answer);
    return { ...open, heard: error === null ? 'ok' : 'refused', heardAt, answer: error ?? value };
  }
  const stops = occurrence.type === 'act' && ['crash', 'die', 'wipe'].includes(occurrence.act.type);
  const isCutOff = effects.some(
    (each) => each.type === 'reach' && (each.milestone === 'disconnected' || each.facts.error === 'CONNECTIONLOSS'),
  );
  return stops || isCutOff ? { ...open, heard: 'noAnswer', heardAt } : null;
}
