import { toArray } from '../../../../engine/kernel/vector';
import { errorNumber } from '../../../zookeeper/model/data/errors';
import type { Transaction } from '../../../zookeeper/model/messages';
import { hexZxid } from '../../../zookeeper/model/zxid';
import { askerOf } from '../../model/state';
import { clientIn, codeOf, type Fields, factsOf, lastRequest, play, type Result, type Run } from './ensemble';
import { type Case, mapValues, numbered, outside, type Row, rowOf, without } from './report';

/** How to replay a recorded step. A text is a command for the client A. */
export type Plan =
  | string
  | { readonly lines: readonly string[]; readonly outside?: string }
  | ((run: Run, step: Fields) => readonly [Run, Fields]);

/** The model cannot be asked for this. A write that fails takes its zxid, so that later steps can be compared. */
export const unsayable = (reason: string, lines: readonly string[] = ['A delete /']): Plan => ({
  lines,
  outside: reason,
});

/** Replays the steps of a recording. A step without a plan is a command, except for a remark in brackets. */
export function replay(
  { id, steps }: Case,
  start: Run,
  planOf: (text: string, index: number) => Plan | undefined,
): { readonly rows: readonly Row[]; readonly run: Run } {
  let run = start;
  const rows = steps.map((step, index) => {
    const plan = planOf(step.do, index) ?? commandIn(step.do);
    const before = run;
    const [after, own] =
      typeof plan === 'function'
        ? plan(run, step)
        : [play(run, ...(typeof plan === 'string' ? [`A ${plan}`] : plan.lines))];
    run = after;
    if (typeof plan === 'object' && plan.outside !== undefined)
      return outside(numbered(id, index), step.do, plan.outside);
    return rowOf(numbered(id, index), step.do, without(step, 'do'), { ...observed(step, before, after), ...own });
  });
  return { rows, run };
}

const verbs: Fields = { setData: 'set', getData: 'get', getChildren: 'ls', getACL: 'getAcl', setACL: 'setAcl' };
const commandIn = (text: string): string =>
  text.replace(/ \(.*\)$/, '').replace(/^\w+/, (verb) => String(verbs[verb] ?? verb));

export const opening = { lines: ['start A', 'run 20ms'] };

/** Everything that the recorder can have noted about a step, under its names. */
function observed(step: Fields, before: Run, after: Run): Fields {
  const zxidOf = (run: Run): string => factsOf(run).servers[1]?.lastZxid ?? '';
  const { session } = clientIn(after, 'A');
  const statAt = (_: unknown, path: string) => {
    const znode = factsOf(after).znodes.find((each) => each.path === path);
    return znode === undefined ? 'NONODE' : statOf(znode.stat, session);
  };
  return {
    ...{ leader_zxid_before: zxidOf(before), leader_zxid_after: zxidOf(after), session: session && '(id)' },
    consumed: Number(zxidOf(after)) - Number(zxidOf(before)),
    stats: mapValues((step.stats ?? {}) as Fields, statAt),
    ...(factsOf(after).requests.length > 0 && replyIn(after, session)),
  };
}

function replyIn(run: Run, session: string | null): Fields {
  const { zxid, result } = lastRequest(run);
  const { path, data, stat, children, count, acl, parts, error } = result ?? { error: null };
  return {
    // The header of a failed `multi` has no error. The Java client throws that of the first failed part.
    ...{ err: parts === undefined ? codeOf(run) : 'OK', reply_zxid: zxid, path, data, n: count },
    ...{ stat: stat && statOf(stat, session), paths: children, children_p: children, acl: aclOf(acl) },
    results: parts?.map((part) => (error === null ? partOf(part) : { type: 'error', err: part.error ?? 'OK' })),
  };
}

function partOf({ path, stat }: Result): Fields {
  if (path !== undefined) return { type: 'create', path };
  return stat === undefined ? { type: 'delete' } : { type: 'setData', stat: statOf(stat, null) };
}

export const aclOf = (acl: Result['acl']) => acl?.map(({ perms, scheme, id }) => [perms, scheme, id]);

/** The recordings leave out the times. */
export const statOf = (stat: Fields | undefined = {}, session: string | null = null): Fields => ({
  ...without(stat, 'ctime', 'mtime'),
  ephemeralOwner: stat.ephemeralOwner === session ? '(this session)' : stat.ephemeralOwner,
});

/** The log of S2 as in the recordings. */
export const logOf = ({ trace }: Run): readonly Fields[] =>
  trace.head.world.processes.slice(1, 2).flatMap(({ disk }) => toArray(disk.stable.history).map(entryOf));

const typeNumbers = { create: 1, delete: 2, setData: 5, setACL: 7, multi: 14, createSession: -10, closeSession: -11 };

function entryOf(txn: Transaction): Fields {
  const { body } = txn;
  const zxid = hexZxid(txn.zxid);
  if (body.type === 'error') return { zxid, type: -1, err: errorNumber(body.error) };
  if (askerOf(txn)?.call === 'deleteContainer') return { zxid, type: 20 };
  const cleanup = body.type === 'create' ? (body.kind?.cleanup ?? null) : null;
  const type = cleanup === null ? typeNumbers[body.type] : cleanup === 'container' ? 19 : 21;
  return { zxid, type, ...('path' in body && { path: body.path }) };
}
