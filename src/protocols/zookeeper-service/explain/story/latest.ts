import type { Trace } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import type { Process } from '../../../../engine/kernel/world';
import { clientOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { verbOf } from '../call-text';
import { clipped, shortPath, withoutZeros } from '../overview';

/** How many milestones it looks back. */
const reach = 200;

/** The last thing that a client has learnt, in the words of zkCli: a reply, or the event of a watch. Shorter forms follow. */
export function latestOf(milestones: Trace<Service>['milestones'], client: Process<Service>): readonly string[] {
  // A restart has no milestone. What a restarted client knows begins with its new session.
  const isRestarted = client.earlier !== null;
  if (isRestarted && clientOf(client)?.session === null) return [];
  const end = milestones.length;
  for (let i = end - 1; i >= Math.max(0, end - reach); i--) {
    const { process, milestone, facts } = at(milestones, i) ?? {};
    if (process !== client.id || facts === undefined) continue;
    if (isRestarted && milestone === 'connected' && facts.kind !== 'again') return [];
    // What it had learnt before is no longer so.
    if (milestone === 'released' || milestone === 'expired') return [];
    const path = typeof facts.path === 'string' ? shortPath(facts.path) : '';
    if (milestone === 'notified' && path !== '') {
      const event = String(facts.event).replace(/^Node/, '');
      return [`${facts.event} ${path}`, `${event} ${path}`, event];
    }
    if (milestone !== 'replied') continue;
    const result = facts.error ?? (facts.value === facts.path ? null : facts.value);
    const call = `${verbOf(String(facts.call))} ${path}`.trim();
    // The result of a create is the whole name of its znode.
    if (result && call.startsWith('create ') && !facts.error) return [`create ${shortPath(String(result))}`];
    const answer = result ? clipped(withoutZeros(String(result)), 24) : '';
    // With a space, the name of an error can take two lines.
    const spaced = facts.error ? [answer.replace(/^(BAD|NODE|NOT|CONNECTION|SESSION)/, '$1 ')] : [];
    if (answer !== '') return [`${call}: ${answer}`, answer, ...spaced];
    // After a read, OK would look like the data.
    return /^(get|exists|list)/.test(String(facts.call)) ? [call] : [`${call}: OK`, call];
  }
  return [];
}
