import assert from 'node:assert/strict';
import { at, toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { contextOf, logOf } from '../../../zookeeper/explain/ensemble';
import { handlers } from '../../../zookeeper/model/leader-role';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { type CatchUp, catchUpOf } from '../../../zookeeper/panels/inside/catch-up/catch-up';
import { axisOf } from '../../../zookeeper/panels/inside/catch-up/zxid-axis';

export function checkEnsemble(moment: SheetMoment<ZooKeeper>): void {
  const { world } = moment;
  const data = catchUpOf(moment);
  const leaders = world.processes.map(contextOf).filter((context) => context?.role?.type === 'leader');
  if (data === null) return assert.equal(leaders.length, 0);
  const leader = leaders.find((each) => each && nameIn(world, each.self) === data.leader);
  assert.ok(leader);
  assert.ok((data.decidedAt ?? 0) <= world.now);
  for (const { sid, stage, isForwarding, lastZxid, syncMode } of handlers(leader)) {
    const name = nameIn(world, sid);
    const row = data.rows.find(({ names }) => names.includes(name));
    if (!isForwarding && stage !== 'epochAcked') assert.notEqual(row?.status, 'reported');
    else if (!data.earlier.includes(name)) assert.deepEqual([row?.zxid, row?.mode], [lastZxid, syncMode]);
    if (row) assert.equal(row.status === 'down', !isRunning(processOf(world, sid)));
  }
  for (const { zxid, mode, reason, sent } of data.rows) {
    if (mode === 'SNAP') assert.notEqual(reason, null);
    if (reason === 'otherEpoch' || reason === 'unknownWrite') assert.ok(!data.committedLog.includes(zxid));
    if (reason === 'fromFiles' || reason?.startsWith('files')) assert.ok(zxid < data.min);
    else if (mode === 'DIFF' && sent.length > 0)
      assert.deepEqual(
        sent,
        data.committedLog.filter((each) => each > zxid),
      );
  }
  if (data.committedLog.length > 0)
    assert.deepEqual([data.min, data.max], [data.committedLog[0], data.committedLog.at(-1)]);
  if (data.decidedAt === at(moment.trace.steps, moment.step)?.at) checkChoice(moment, data);
}

/** In the step of a choice, the rows say what the packets say, and folding loses no learner and no write. */
function checkChoice({ trace, step, world }: SheetMoment<ZooKeeper>, data: CatchUp): void {
  for (const effect of at(trace.steps, step)?.effects ?? []) {
    if (effect.type !== 'send' || effect.message.type !== 'TRUNC') continue;
    const kept = effect.message.zxid;
    const learner = processOf(world, effect.to);
    const log = learner ? toArray(logOf(learner)).map(({ zxid }) => zxid) : [];
    const row = data.rows.find(({ names }) => names.includes(nameIn(world, effect.to)));
    assert.deepEqual([row?.isLatest, row?.dropped], [true, log.filter((zxid) => zxid > kept)]);
  }
  const { slots, rows, hidden } = axisOf(data, (axis) => axis.rows.length <= 2 && axis.slots.length <= 7);
  assert.equal(rows.flatMap(({ names }) => names).length + hidden.length, data.rows.length);
  const counted = slots.filter(({ zxid }) => zxid <= data.max).reduce((sum, { count }) => sum + count, 0);
  assert.equal(counted, toArray(data.log).filter(({ zxid }) => zxid <= data.max).length);
}
