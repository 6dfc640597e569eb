import { processOf } from '../../../../engine/kernel/world';
import { lostRequestsClaim } from '../../../zookeeper/explain/story/lost-requests';
import { type Event, toldFact } from './event';
import type { Claim } from './kinds';
import { say } from './say';

/**
 * The news of a step, with what happens in it to requests that went straight to a server. Their sender has no card,
 * so "the client" would seem to mean one that has.
 */
export function withDirectRequests(event: Event, news: Claim | null): Claim | null {
  const { step, world, actor } = event;
  if (processOf(world, actor)?.kind === 'client') return news;
  const lost = lostRequestsClaim(step, world);
  if (lost !== null) return { ...lost, chapter: news?.chapter ?? null };
  if (step.effects.some(({ type }) => type === 'abandon')) return toldFact(event, 'directRefused', {});
  return news?.kind === 'act.request' ? { ...news, says: say('claim.act.request', news.says.values) } : news;
}
