import assert from 'node:assert/strict';
import { mapEntries } from '../../../../engine/kernel/persistent-map';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { servingOf } from '../../model/server/turn';
import { serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { sessionsOf } from '../../panels/inside/sessions/sessions';
import { timeAxisOf } from '../../panels/inside/sessions/time-axis';

export function checkService(moment: SheetMoment<Service>): void {
  const { trace, step, world, chosen } = moment;
  const data = sessionsOf(moment);
  const servers = world.processes.flatMap((process) => serverOf(process) ?? []);
  const serving = servers
    .filter(({ role }) => role?.type === 'leader' && role.serves)
    .map(({ self }) => nameIn(world, self));
  assert.ok(data.leader === null ? serving.length === 0 : serving.includes(data.leader));
  for (const server of servers) {
    const name = nameIn(world, server.self);
    const { tracked, touched } = servingOf(server);
    const expected = name === data.leader || server.self === chosen ? [...mapEntries(tracked)] : [];
    const rows = data.rows.filter((row) => row.server === name && row.state !== 'expired');
    assert.deepEqual(
      rows.map((row) => [row.session, row.heardAt, row.timeout, row.expiresAt, row.state === 'closing']).sort(),
      expected.map(([id, each]) => [id, each.heardAt, each.timeout, each.expiresAt, each.isClosing]).sort(),
    );
    const leader = server.role?.type === 'learner' ? nameIn(world, server.role.leader) : null;
    for (const row of data.rows)
      assert.ok(row.server === leader && touched.includes(row.session) ? row.heardBy !== null : row.heardBy !== name);
  }
  const { buckets } = timeAxisOf(data, world.now / 1000, { left: 0, right: 300, bucketWidth: 60 });
  for (const row of data.rows) {
    if (row.hasChanged) assert.ok(row.state !== 'open' || row.heardAt >= (moment.before?.now ?? 0) / 1000);
    // What the heading says.
    const time = buckets.find(({ rows }) => rows.includes(row))?.time ?? Number.NaN;
    const rounding = time - (row.heardAt + row.timeout);
    assert.ok(time % data.tickTime === 0 && rounding > 0 && rounding <= data.tickTime);
    if (row.state !== 'expired') continue;
    const expiry = toArray(trace.milestones).find(
      ({ milestone, facts }) => milestone === 'sessionExpired' && facts.session === row.session,
    );
    assert.ok(expiry && expiry.step <= step);
  }
}
