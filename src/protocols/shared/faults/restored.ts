import type { SharedClaimKind } from '../../../engine/contract/claim-kinds';
import { type Claim, lifeOf, type Past } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { at, last, slice } from '../../../engine/kernel/vector';
import { hasCutLink, processOf } from '../../../engine/kernel/world';
import { unusual } from '../key-sentences';
import { about, general, generalFact } from '../story';
import { nameList } from './name-list';

/** If several repairs at one instant have left nothing broken, the claim about the last one tells them all. */
export function withRestored<P extends ProtocolTypes>(past: Past<P>, claims: readonly Claim[]): readonly Claim[] {
  const step = last(past.interventions)?.step;
  const own = claims.find((each) => each.step === step && each.tone === 'plain');
  if (own === undefined) return claims;
  const { world } = past.head;
  const repairs = [...slice(past.interventions, firstRepair(past))];
  const [first, second] = repairs;
  if (first === undefined || second === undefined || hasCutLink(world)) return claims;
  if (world.processes.some((each) => ['down', 'paused'].includes(lifeOf(each)))) return claims;
  const back = repairs.flatMap(({ act }) => ('process' in act ? [act.process] : []));
  if (back.length === 0) return claims;
  const has = (type: string): boolean => repairs.some(({ act }) => act.type === type);
  const values = { ...nameList(world, 'who', back, 3), heals: has('heal') };
  const usual = generalFact('story.restored.because', { restarts: has('start') });
  const restored: Claim = {
    ...own,
    kind: 'restored' satisfies SharedClaimKind,
    actor: null,
    firstStep: first.step,
    says: general('story.restored', values),
    // A protocol can have more to say about the last one, such as what it finds on its disk.
    because: own.says.isGeneral ? usual : unusual(own.says),
    chapter: { id: 'story.chapter.restored', values: {} },
    about: about(...back),
  };
  return claims.map((each) => (each === own ? restored : each));
}

/** The position of the first of the repairs with which the acts end. Each step takes a microsecond, and no other time passes between them. */
function firstRepair<P extends ProtocolTypes>({ interventions, head: { world } }: Past<P>): number {
  for (let i = interventions.length - 1; ; i--) {
    const [done, next] = [at(interventions, i), at(interventions, i + 1)];
    if (done === undefined || (next !== undefined && next.at - done.at > next.step - done.step)) return i + 1;
    const { act } = done;
    const isRestart = act.type === 'start' && !act.voters && Number(processOf(world, act.process)?.incarnation) > 1;
    if (!isRestart && act.type !== 'heal' && act.type !== 'resume') return i + 1;
  }
}
