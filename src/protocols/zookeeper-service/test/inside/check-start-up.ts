import assert from 'node:assert/strict';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { contextOf } from '../../../zookeeper/explain/ensemble';
import { applyTxn, nodes } from '../../../zookeeper/model/data/data-tree';
import { diskFiles, savedPart } from '../../../zookeeper/model/data/log-files';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { startUpOf } from '../../../zookeeper/panels/inside/start-up/start-up';

export function checkEnsemble(moment: SheetMoment<ZooKeeper>): void {
  const { world, before, chosen } = moment;
  const { tokens, server: shown, snapshotName, logs, unwritten, loaded } = startUpOf(moment);
  for (const [i, each] of world.processes.entries()) {
    const [state] = isRunning(each) ? Object.values(each.state.value) : ['down'];
    assert.equal(tokens[i]?.phase, /gathering|finalizing|Shutdown/.test(String(state)) ? 'election' : state);
  }
  const server = world.processes.find(({ id }) => nameIn(world, id) === shown.name);
  assert.ok(server);
  const started = world.processes.find(
    ({ id, incarnation }) => before && incarnation !== processOf(before, id)?.incarnation,
  );
  assert.equal(server.id, chosen ?? started?.id ?? server.id);
  const { stable } = server.disk;
  const context = contextOf(server);
  assert.deepEqual(
    [snapshotName, ...logs.map(({ name }) => name)],
    diskFiles(stable).map(({ name }) => name),
  );
  assert.ok(unwritten.to - unwritten.from >= (context?.stable.history.length ?? 0) - stable.history.length);
  if (context === null || context.stable === stable) assert.equal(unwritten.to, unwritten.from);
  assert.equal(loaded === null, context === null);
  if (loaded === null || context === null) return;
  const { snapshot, replayed, isOnDisk } = loaded;
  assert.ok(loaded.at <= world.now);
  if (isOnDisk)
    assert.deepEqual(
      [snapshot.zxid, replayed.to],
      [stable.snapshot.zxid, savedPart(stable, context.rulesOff).history.length],
    );
  if (server !== started) return;
  assert.ok(isOnDisk);
  assert.equal(snapshot.length + replayed.to - replayed.from, context.applied);
  const tree = toArray(replayed.log, replayed.from, replayed.to).reduce(
    (sum, txn) => applyTxn(sum, txn),
    snapshot.tree,
  );
  const [drawn, real] = [tree, context.tree].map((each) => Array.from(nodes(each), ({ path }) => path));
  assert.deepEqual(drawn, real);
}
