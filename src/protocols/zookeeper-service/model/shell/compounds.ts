import { unreachable } from '../../../../engine/kernel/assert';
import { type Data, openAcl } from '../../../zookeeper/model/data/data-tree';
import { childPath, parentPath } from '../../../zookeeper/model/data/znode-path';
import { type Answer, type Call, type Create, done } from '../calls';
import type { ServiceResult } from '../state';
import { limitsPath, quotaRoot, quotaText, readQuota, statsPath } from '../tree/quota';
import type { Compound } from './commands';
import { refused, resultOf } from './output';

/**
 * Work that yields calls and gets their answers. A context holds only plain data, so the client keeps the answers, and runs the work
 * again from its start to find the next calls.
 */
type Work<T> = Generator<readonly Call[], T, readonly Answer[]>;

function* ask(call: Call): Work<Answer> {
  const [answer] = yield [call];
  return answer ?? done;
}

function* asked(call: Call): Work<ServiceResult> {
  return resultOf(call, yield* ask(call), null);
}

const printed = (...lines: readonly string[]): ServiceResult => refused(null, lines.join('\n'));
const get = (path: string, watch = false): Call => ({ type: 'getData', path, watch });
const exists = (path: string, watch = false): Call => ({ type: 'exists', path, watch });
const plain = (path: string, data: Data): Create => ({
  ...{ type: 'create', path, data, acl: openAcl, isSequential: false, life: 'persistent' },
});

/** What a command does, if it needs several calls. */
export function* workOf(command: Compound): Work<ServiceResult> {
  switch (command.type) {
    case 'createParents':
      return yield* createParents(command.call);
    case 'createAgain':
      return yield* createAgain(command.call);
    case 'deleteAgain':
      return yield* deleteAgain(command);
    case 'listTree':
      return yield* listTree(command.path, command.watch);
    case 'deleteall':
      return yield* deleteAll(command.path);
    case 'setAclTree': {
      const tree = yield* listTree(command.path, false);
      const calls = pathsIn(tree).map((path): Call => ({ type: 'setACL', path, acl: command.acl, version: -1 }));
      return tree.error === null ? yield* firstFailure(calls) : tree;
    }
    case 'setquota':
      return yield* setQuota(command);
    case 'delquota':
      return yield* deleteQuota(command);
    case 'listquota':
      return yield* listQuota(command.path);
    case 'listen':
      return yield* listen(command);
    default:
      return unreachable(command);
  }
}

/** ZooKeeper itself creates no parents. ZkClient and Curator do it like this. */
function* createParents(call: Create): Work<ServiceResult> {
  const first = yield* asked(call);
  if (first.error !== 'NONODE' || parentPath(call.path) === '/') return first;
  const parent = yield* createParents(plain(parentPath(call.path), ''));
  return parent.error === null || parent.error === 'NODEEXISTS' ? yield* asked(call) : parent;
}

/**
 * The answer to the creation of an ephemeral znode was lost. A second znode would block a lock forever, so look for the first one. The
 * empty `multi` waits for every earlier write, which `sync` does not do on the leader.
 */
function* createAgain(call: Create): Work<ServiceResult> {
  const flushed = yield* asked({ type: 'multi', parts: [] });
  if (flushed.error !== null) return flushed;
  const own = yield* asked({ type: 'getEphemerals', path: call.path });
  if (own.error !== null) return own;
  const path = own.answer?.names?.findLast((each) => call.isSequential || each === call.path);
  return path === undefined ? yield* createParents(call) : resultOf(call, { ...done, path }, null);
}

/** The answer to a `delete` was lost. If it has happened, the next holder of a lock can have an ephemeral znode with this path now. */
function* deleteAgain({ call }: Extract<Compound, { readonly type: 'deleteAgain' }>): Work<ServiceResult> {
  const answers = yield [{ type: 'multi', parts: [] }, exists(call.path), { type: 'getEphemerals', path: call.path }];
  const [, found, own] = answers;
  const isForeign = found?.stat?.ephemeralOwner !== 0 && !own?.names?.includes(call.path);
  const error = answers.find((each) => each.error !== null)?.error ?? (isForeign ? 'NONODE' : null);
  return error === null ? yield* asked(call) : resultOf(call, { error }, null);
}

/** Lists a subtree level by level (ZKUtil.listSubTreeBFS). */
function* listTree(top: string, watch: boolean): Work<ServiceResult> {
  let paths: readonly string[] = [];
  for (let level = [top]; level.length > 0;) {
    const calls = level.map((path): Call => ({ type: 'getChildren', path, watch }));
    const answers = yield calls;
    // Somebody else can delete a child meanwhile.
    const failed = answers.findIndex(({ error }) => error !== null && (error !== 'NONODE' || paths.length === 0));
    if (failed >= 0) return resultOf(calls[failed] as Call, answers[failed] ?? done, null);
    paths = paths.concat(level);
    level = level.flatMap((path, i) => answers[i]?.names?.map((name) => childPath(path, name)) ?? []);
  }
  return { ...printed(paths.join('\n')), value: paths.join(' '), answer: { ...done, names: paths } };
}

const pathsIn = ({ answer }: ServiceResult): readonly string[] => answer?.names ?? [];

function* firstFailure(calls: readonly Call[]): Work<ServiceResult> {
  const answers = yield calls;
  const failed = answers.findIndex(({ error }) => error !== null);
  return failed < 0 ? printed() : resultOf(calls[failed] as Call, { error: answers[failed]?.error ?? null }, null);
}

/** How many znodes `deleteall` deletes with one `multi`. */
const batch = 1000;

function* deleteAll(top: string): Work<ServiceResult> {
  const tree = yield* listTree(top, false);
  if (tree.error !== null) return tree;
  const parts = pathsIn(tree)
    .toReversed()
    .map((path) => ({ type: 'delete', path, version: -1 }) as const);
  const batches = Array.from({ length: Math.ceil(parts.length / batch) }, (_, i) =>
    parts.slice(i * batch, (i + 1) * batch),
  );
  const { error } = yield* firstFailure(batches.map((each) => ({ type: 'multi', parts: each })));
  return refused(error, error === null ? '' : 'Failed to delete some node(s) in the subtree!');
}

type QuotaCommand = Extract<Compound, { readonly limits: unknown }>;

/** A quota is two znodes below `/zookeeper/quota`. Quotas must not be nested (SetQuotaCommand.createQuota). */
function* setQuota({ path, limits }: QuotaCommand): Work<ServiceResult> {
  if (path === '/') return refused('BADARGUMENTS', 'Path must not end with / character');
  const target = yield* asked(exists(path));
  if (target.error !== null) return target.error === 'NONODE' ? refused('NONODE', `${path} does not exist.`) : target;
  const all = yield* listTree(quotaRoot, false);
  if (all.error !== null) return all;
  const limited = pathsIn(all).flatMap((each) => /^\/zookeeper\/quota(.+)\/zookeeper_limits$/.exec(each)?.[1] ?? []);
  const other = limited.find((each) => path.startsWith(`${each}/`) || each.startsWith(`${path}/`));
  if (other !== undefined)
    return refused(
      'BADARGUMENTS',
      `${path} has a ${other.length < path.length ? 'parent' : 'child'} ${other} which has a quota`,
    );
  if (limited.includes(path)) return yield* changeQuota({ path, limits });
  const made = yield* createParents(plain(limitsPath(path), quotaText({ ...readQuota(''), ...limits })));
  return made.error === null ? yield* firstFailure([plain(statsPath(path), 'count=0,bytes=0')]) : made;
}

function* changeQuota({ path, limits }: Pick<QuotaCommand, 'path' | 'limits'>): Work<ServiceResult> {
  const old = yield* asked(get(limitsPath(path)));
  const data = quotaText({ ...readQuota(old.value ?? ''), ...limits });
  return old.error === null ? yield* asked({ type: 'setData', path: limitsPath(path), data, version: -1 }) : old;
}

function* deleteQuota({ path, limits }: QuotaCommand): Work<ServiceResult> {
  const found = yield* ask(exists(limitsPath(path)));
  if (found.error === 'NONODE') return refused('NONODE', `Quota does not exist for ${path}`);
  if (Object.keys(limits).length > 0) return yield* changeQuota({ path, limits });
  const result = yield* deleteAll(quotaRoot + path);
  // The znodes above it go too, unless another quota needs them.
  for (let above = parentPath(path); above !== '/'; above = parentPath(above))
    if ((yield* ask({ type: 'delete', path: quotaRoot + above, version: -1 })).error !== null) break;
  return result;
}

function* listQuota(path: string): Work<ServiceResult> {
  const heading = `absolute path is ${limitsPath(path)}`;
  const limits = yield* asked(get(limitsPath(path)));
  if (limits.error === 'NONODE') return refused('NONODE', `${heading}\nquota for ${path} does not exist.`);
  const used = limits.error === null ? yield* asked(get(statsPath(path))) : limits;
  return used.error === null
    ? printed(heading, `Output quota for ${path} ${limits.value}`, `Output stat for ${path} ${used.value}`)
    : used;
}

/** After an event, both libraries read again and set a new watch. Until then, changes fire nothing. */
function* listen({ path, library }: Extract<Compound, { readonly type: 'listen' }>): Work<ServiceResult> {
  for (let asksFirst = library === 'zkclient'; ; asksFirst = true) {
    const found = asksFirst ? yield* asked(exists(path, true)) : null;
    if (found?.error != null) return found;
    const read = yield* asked(get(path, true));
    // A `get` of a missing znode sets no watch.
    if (read.error !== 'NONODE') return read;
  }
}
