import { mapGet } from '../../../../kernel/persistent-map';
import type { Facts } from '../../../../kernel/protocol';
import type { Claim, WhatIf } from '../../../../kernel/story';
import { nameIn, processOf } from '../../../../kernel/world';
import { about } from '../../../shared/story';
import { hasEnded } from '../../model/client/state';
import { servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import { canCommit, clipped, lastKnown, type Milestone, ownerOf, sessionOf, shortPath } from '../overview';
import { replyClaim } from './call-claims';
import { clientIn, type Event, lastBefore, told } from './event';
import { recipeIn, say, secondsOf, shown } from './say';
import { ensembleClaim } from './server-claims';
import { eventClaim, unseenZnode } from './watch-claims';

const whatIf = (id: string, name: string, command: string): WhatIf => ({
  asks: say(`ask.${id}`, { name }),
  commands: [`${command} ${name}`],
});

export function milestoneClaim(event: Event, milestone: string, facts: Facts): Claim | null {
  const name = (id: unknown): string => nameIn(event.world, Number(id));
  const path = shortPath(String(facts.path ?? facts.lock ?? ''));
  switch (milestone) {
    case 'connected':
      return connection(event, facts);
    case 'disconnected': {
      const { state } = sessionOf(event.world, processOf(event.world, event.actor));
      const client = clientIn(event);
      if (client === null || hasEnded(client)) return null;
      const isOwn = ({ milestone, facts: old }: Milestone): boolean =>
        milestone === 'sessionExpired' && old.session === client.session;
      const isLocal =
        state === 'expired' && event.world.setup.config.features.localSessionsEnabled && !lastBefore(event, isOwn);
      const kind = isLocal ? 'local' : state !== 'expired' && client.program?.holds ? 'holding' : state;
      return told(event, milestone, { server: name(facts.server), reason: facts.reason ?? null, kind });
    }
    case 'clientRefused':
      return refusal(event, facts);
    case 'sessionExpired':
    case 'sessionClosed':
      return sessionEnd(event, milestone, facts);
    case 'expired':
      return told(event, milestone, {}, { isKey: true });
    case 'authFailed':
    case 'readOnly':
      return told(event, milestone, {});
    case 'replied':
      return replyClaim(event, facts);
    case 'notified':
      return eventClaim(event, facts);
    case 'holds':
      return holdClaim(event, facts, path);
    case 'shows': {
      const { key, value } = shown({ key: String(facts.key), value: String(facts.value) });
      if (key === 'follows' && value === name(event.actor)) return told(event, 'followsItself', {});
      return told(
        event,
        `shows.${key}`,
        { value, isEmpty: facts.value === '', recipe: recipeIn(event.world, String(facts.recipe)) },
        key === 'waits' ? { chapter: 'waits' } : {},
      );
    }
    case 'released':
      return facts.how === 'lost' ? null : told(event, 'released', { ...facts, path }, { chapter: 'released' });
    case 'ended':
      return facts.reason === 'done' || facts.reason === 'session' ? null : told(event, 'ended', facts);
    case 'missed':
    case 'znodeReaped':
    case 'snapshotTaken':
      return told(
        event,
        milestone,
        { ...facts, path, value: clipped(String(facts.value), 10) },
        { isKey: milestone === 'missed' },
      );
    default:
      return ensembleClaim(event, milestone, facts);
  }
}

function connection(event: Event, { kind, server, timeout }: Facts): Claim | null {
  const { world, past } = event;
  const values = { server: nameIn(world, Number(server)), seconds: secondsOf(Number(timeout)) };
  const unseen = kind === 'again' ? unseenZnode(event) : null;
  if (unseen !== null)
    return told(event, 'connected.again', values, {
      because: say('because.unseen', { path: shortPath(unseen) }),
      isKey: true,
    });
  if (kind !== 'new') return told(event, `connected.${kind}`, values);
  const clients = clientsIn(world).map(clientOf);
  const count = clients.filter((client) => client?.session != null).length;
  // Of many clients that start together, only the first and the last one get a sentence.
  if (past.interventions.length === 0 && clients.length > 2 && count > 1)
    return count === clients.length ? told(event, 'connected.all', { count }) : null;
  return told(event, 'connected.new', values, { terms: [say('term.session')] });
}

/** A client keeps trying, so only the first refusal by each server is news. */
function refusal(event: Event, facts: Facts): Claim | null {
  const { client, reason } = facts;
  const last = lastBefore(event, ({ milestone, process, facts: old }) =>
    milestone === 'connected'
      ? process === client
      : milestone === 'clientRefused' && process === event.actor && old.client === client && old.reason === reason,
  );
  if (reason === 'notServing' || last?.milestone === 'clientRefused') return null;
  return told(
    event,
    'refused',
    { ...facts, client: nameIn(event.world, Number(client)) },
    reason === 'behind' ? { isKey: true, terms: [say('term.zxid')] } : {},
  );
}

function sessionEnd(event: Event, milestone: string, facts: Facts): Claim {
  const name = clipped(ownerOf(event.world, String(facts.session)), 8);
  const owner = clientsIn(event.world).find(({ id }) => nameIn(event.world, id) === name);
  const more = { about: about(owner?.id ?? event.actor) };
  const isEarlier = owner !== undefined && lastKnown(owner)?.session !== facts.session;
  if (milestone === 'sessionExpired') {
    const values = {
      name,
      seconds: secondsOf(Number(facts.silence)),
      timeout: secondsOf(Number(facts.timeout)),
      tick: secondsOf(event.world.setup.config.tickTime),
    };
    const server = serverOf(processOf(event.world, event.actor));
    // The end of a local session is no write.
    const isWrite = server !== null && mapGet(server.tree.sessions, String(facts.session)) !== undefined;
    if (isWrite && !canCommit(event.world, server))
      return told(event, 'cannotExpire', { client: name }, { terms: [say('term.expiry')] });
    if (isEarlier) return told(event, 'earlierExpired', { name }, more);
    const isNewCount = isWrite && event.step.at / 1000 - Number(facts.silence) - servingOf(server).since < 2;
    const terms = isWrite ? [say('term.expiry')] : [];
    return told(event, milestone, { ...values, isNewCount }, { ...more, chapter: 'expires', terms, isKey: true });
  }
  const paths = [facts.paths ?? []].flat();
  const next = owner?.status === 'paused' ? whatIf('wakes', name, 'resume') : null;
  return told(
    event,
    milestone,
    { ...facts, name, isEarlier, count: paths.length, path: shortPath(String(paths[0]), 11) },
    { ...more, next, terms: [say('term.zxid')] },
  );
}

function holdClaim(event: Event, { kind = null, lock, recipe }: Facts, path: string): Claim {
  const { world, actor } = event;
  const name = nameIn(world, actor);
  const rival = clientsIn(world).find(
    (each) =>
      each.id !== actor && clientOf(each)?.program?.holds?.name === lock && sessionOf(world, each).state === 'expired',
  );
  const own = told(event, `holds.${kind}`, { path }, { chapter: `holds.${kind}`, isKey: rival !== undefined });
  if (rival === undefined || clientOf(rival)?.program?.holds?.kind === 'shared')
    return {
      ...own,
      because: say('because.holds', { recipe: recipeIn(world, String(recipe)), kind }),
      next: whatIf('silent', name, 'pause'),
    };
  const other = nameIn(world, rival.id);
  return {
    ...own,
    because: say('because.believes', { other }),
    next: rival.status === 'paused' ? whatIf('wakes', other, 'resume') : null,
  };
}
