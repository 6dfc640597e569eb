import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { provedIf } from '../../../shared/proved';
import { about, claim, news } from '../../../shared/story';
import type { ClientContext } from '../../model/client/state';
import { clientOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import type { Milestone } from '../overview';
import type { Claim, ClaimKind } from './kinds';
import { say } from './say';

/** A step with the run up to it, and the world after it. */
export interface Event {
  readonly past: Past<Service>;
  readonly step: Step<Service>;
  readonly world: World<Service>;
  readonly actor: ProcessId;
}

interface More extends Partial<Omit<Claim, 'chapter'>> {
  readonly chapter?: string;
  /** Whether the reason tells a surprise. */
  readonly isUnusual?: boolean;
  /** Whether the reason of the same name stays true after a broken assumption. */
  readonly isProved?: boolean;
}

/** Neighbours with the same title are one chapter, so a title has only the values that it shows. */
const nameless = ['calls', 'watches', 'recipes', 'reconfigured'];

/** A claim about the actor, with the reason of the same name. */
export function told(
  { world, actor }: Event,
  id: ClaimKind,
  own: Facts,
  { chapter, isUnusual, isProved = false, ...more }: More = {},
): Claim {
  const values = { name: nameIn(world, actor), ...own };
  const because = provedIf(isProved, say(`because.${id}`, values));
  return claim(id, say(`claim.${id}`, values), news, {
    actor,
    ...{ because: isUnusual ? unusual(because) : because, about: about(actor), ...more },
    chapter:
      chapter === undefined ? null : say(`chapter.${chapter}`, nameless.includes(chapter) ? {} : { name: values.name }),
  });
}

/** The same, if that reason is proved. */
export const toldFact: typeof told = (event, id, own, more) => told(event, id, own, { ...more, isProved: true });

export const clientIn = ({ world, actor }: Event): ClientContext | null => clientOf(processOf(world, actor));

export const reaches = ({ step }: Event, milestone: Service['milestone']): boolean =>
  step.effects.some((effect) => effect.type === 'reach' && effect.milestone === milestone);

/** The newest milestone before this step that fits. */
export function lastBefore({ past, step }: Event, fits: (milestone: Milestone) => boolean): Milestone | undefined {
  for (let i = past.milestones.length - 1; i >= 0; i--) {
    const each = at(past.milestones, i);
    if (each !== undefined && each.step < step.index && fits(each)) return each;
  }
  return undefined;
}
