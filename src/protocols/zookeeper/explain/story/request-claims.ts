import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Effect, Facts } from '../../../../engine/kernel/protocol';
import { at, slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { provedIf } from '../../../shared/proved';
import { about } from '../../../shared/story';
import { isRead, readIn } from '../../model/broadcast/requests';
import { type DataTree, type ReadRequest, read } from '../../model/data/data-tree';
import type { Transaction } from '../../model/messages';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf, leaderKnownTo } from '../ensemble';
import { whyItSurvives } from './fate';
import type { Claim } from './kinds';
import { hasWrite, isCommitted, overviewOf } from './overview';
import { claimOf, fact, say } from './say';
import { isStale } from './stale-read';
import { shortTo } from './tokens';

/** The longest path, and the longest value, in a claim. */
const longest = 12;

/** Only without this rule, clients see a write before it is committed. */
const early = say('because.ruleOff', { rule: 'commit-before-apply' });

/** What a client learns in a step of its server. The commit already tells the success of a write. */
export function answerClaim(
  world: World<ZooKeeper>,
  server: ProcessId,
  effects: readonly Effect<ZooKeeper>[],
): Claim | null {
  const name = nameIn(world, server);
  const more = { about: about(server) };
  const hasLeader = leaderKnownTo(processOf(world, server)) !== null;
  if (effects.some((effect) => effect.type === 'because' && effect.rule === 'not-serving'))
    return claimOf(
      hasLeader ? 'notReady' : 'notServing',
      server,
      { name },
      { ...more, because: fact('because.notServing') },
    );
  const lost = effects.flatMap((effect) => (effect.type === 'abandon' ? [effect.request] : []));
  if (lost.length > 0) {
    const safe = whyItSurvives(
      world,
      'unknownButSafe',
      ({ origin }) => origin?.server === server && origin.request === lost.at(-1),
    );
    const subjects = [...lost.map((id) => ({ type: 'request', id }) as const), ...more.about];
    return claimOf('unknown', null, {}, { about: subjects, because: safe ?? fact('because.unknown') });
  }
  const reply = effects.find((effect) => effect.type === 'reply');
  const asked = reply && at(world.requests, reply.request);
  const own = contextOf(processOf(world, server));
  if (reply === undefined || asked === undefined || own === null) return null;
  const { request } = asked;
  const { zxid } = reply.result;
  const isOff = world.setup.rulesOff.includes('commit-before-apply');
  // With the rule on, a leader that has lost its disk can also lack a write that was committed.
  if (!isRead(request))
    return !isOff || !zxid || isCommitted(world, zxid) || !hasWrite(own.stable.history, zxid)
      ? null
      : claimOf('answeredEarly', server, { name, zxid: shortZxid(zxid) }, { ...more, because: early, isKey: true });
  const { committed, leader: lead } = overviewOf(world);
  const leader = lead?.context ?? own;
  const { error, value } = reply.result;
  const answer = { error, value, children: childrenIn(own.tree, request) };
  const newest = { ...readIn(leader.tree, request), children: childrenIn(leader.tree, request) };
  const isKey = newest.error !== error || newest.value !== value;
  // A server can also have a write that its leader lacks.
  const id = isKey && leader.applied > own.applied ? 'oldData' : 'reads';
  const isEarly = isOff && own.applied > committed.length;
  const values = {
    ...{ name, leader: nameIn(world, leader.self), newest: shortTo(longest, newest.value ?? '') },
    ...resultOf(request, answer, id === 'oldData' ? newest : answer),
  };
  const newer = { ...values, ...resultOf(request, newest, answer) };
  const hasMissed = isStale(world, asked);
  const reason = !hasMissed ? id : id === 'oldData' ? 'staleData' : 'staleRead';
  const because = isKey && isEarly ? early : provedIf(!hasMissed, say(`because.${reason}`, newer));
  const [old, now] = [own, leader].map((knows) => lastWriteTo(request.path, knows));
  const terms =
    id === 'oldData' && request.type === 'getData' && old !== undefined && now !== undefined && newest.error === null
      ? [
          {
            ...say('term.values', { ...values, old: shortZxid(old.zxid), now: shortZxid(now.zxid) }),
            isMomentary: true as const,
          },
        ]
      : [];
  return claimOf(id, server, values, { ...more, because, isKey: isKey || hasMissed, terms });
}

type Result = ReturnType<typeof readIn> & { readonly children: readonly string[] };

/** The value of a read joins the children with spaces, which their names can contain too. */
function childrenIn(tree: DataTree, request: ReadRequest): readonly string[] {
  const found = read(tree, request);
  return found.ok && found.type === 'getChildren' ? found.children : [];
}

/** How the page says the result of a read. If it differs from another one, the page names only the difference. */
function resultOf({ type, path }: ReadRequest, { error, value, children }: Result, other: Result): Facts {
  const shown = (kind: string, node = path): Facts => ({
    ...{ kind, path: shortTo(longest, node) },
    value: shortTo(longest, (type === 'getChildren' ? children.join(', ') : value) ?? ''),
  });
  if (error !== null || other.error !== null) return shown(error ?? 'exists');
  if (type !== 'getChildren') return shown(value === '' ? 'empty' : type);
  const child = [...children, ...other.children].find(
    (each) => children.includes(each) !== other.children.includes(each),
  );
  if (child === undefined) return shown(value === '' ? 'childless' : type);
  return shown(children.includes(child) ? 'exists' : 'NONODE', `${path === '/' ? '' : path}/${child}`);
}

/** The log has only zxids, so the page must say which of them wrote a value. */
const lastWriteTo = (path: string, { stable, applied }: ServerContext): Transaction | undefined =>
  [...slice(stable.history, 0, applied)].findLast(({ body }) => 'path' in body && body.path === path);
