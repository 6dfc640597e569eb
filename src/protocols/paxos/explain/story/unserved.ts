import type { Past } from '../../../../engine/contract/story';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import type { Paxos } from '../../model/state';
import { chosenIn, contextOf } from '../group';
import { hopelessPhase } from '../in-vain';
import { mayBeChosenBefore } from './first-disks';
import type { Claim } from './kinds';
import { fact, lostCount, say } from './parts';

/** Gives an act its reason, if it has killed a proposer too early, or has brought it a second value. */
export function withUnserved(past: Past<Paxos>, told: Claim): Claim {
  const { world } = past.head;
  const act = toArray(past.interventions).find(({ step }) => step === told.step)?.act;
  if (act?.type === 'request' && act.request.type === 'propose') {
    const wanted = contextOf(processOf(world, act.process))?.proposer.wanted ?? null;
    return wanted === null || wanted === act.request.value
      ? told
      : {
          ...told,
          because: told.because ?? unusual(fact('because.keepsFirst', { name: nameIn(past, act.process), wanted })),
        };
  }
  const count = lostCount(past, told);
  if (count === 0 || chosenIn(past) !== null || mayBeChosenBefore(past.setup)) return told;
  const able = past.setup.config.proposers.find((id) => !hopelessPhase(world, id));
  const other = able === undefined ? 'none' : nameIn(past, able);
  return { ...told, because: unusual(say('because.nothingChosen', { count, other })) };
}
