import type { StepContext } from '../../../../engine/contract/annotator';
import { arrivalIn } from '../../../../engine/kernel/run';
import { at } from '../../../../engine/kernel/vector';
import { processOf } from '../../../../engine/kernel/world';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf } from '../ensemble';

export type ServerStep = StepContext<ZooKeeper>;

/** What the server knows before and after its step. Null if it starts or exits in it. */
export function statesAround(context: ServerStep): readonly [before: ServerContext, after: ServerContext] | null {
  const [before, after] = [context.before(), context.after()].map((world) =>
    contextOf(processOf(world, context.process)),
  );
  return before && after ? [before, after] : null;
}

/** The last two commit a reconfiguration of the service. */
const changingLog: ReadonlySet<string> = new Set([
  'TRUNC',
  'COMMIT',
  'INFORM',
  'COMMITANDACTIVATE',
  'INFORMANDACTIVATE',
]);

/** A learner reaches no milestone when it commits or drops writes, so its states must tell. */
export function logChangeIn(context: ServerStep): { readonly kind: 'commits' | 'drops'; readonly zxid: string } | null {
  if (!changingLog.has(arrivalIn(context.step)?.message.type ?? '')) return null;
  const [before, after] = statesAround(context) ?? [];
  if (before === undefined || after === undefined) return null;
  const [had, has] = [before.stable.history.length, after.stable.history.length];
  if (has < had) return { kind: 'drops', zxid: rangeOf(before, has, had) };
  if (after.committed <= before.committed) return null;
  return { kind: 'commits', zxid: rangeOf(after, before.committed, after.committed) };
}

function rangeOf({ stable: { history } }: ServerContext, first: number, end: number): string {
  const ends = [...new Set([first, end - 1])].flatMap((index) => at(history, index) ?? []);
  return ends.map(({ zxid }) => shortZxid(zxid)).join('–');
}
