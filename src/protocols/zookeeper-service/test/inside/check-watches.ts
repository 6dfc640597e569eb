import { deepStrictEqual as equal, ok } from 'node:assert';
import { mapEntries } from '../../../../engine/kernel/persistent-map';
import { messageOf } from '../../../../engine/kernel/step-event';
import { at } from '../../../../engine/kernel/vector';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { linkAt, servingOf } from '../../model/server/turn';
import { clientOf, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { type Entry, watchRows } from '../../panels/inside/watches/watch-rows';

const held = (entries: readonly Entry[]): readonly string[] =>
  entries.flatMap(({ table, path, change }) => (change === null || change === 'set' ? `${table} ${path}` : []));

export function checkService({ trace, step: index, world, before }: SheetMoment<Service>): void {
  const step = at(trace.steps, index);
  const rows = watchRows({ world, before: before ?? world, step });
  for (const process of world.processes) {
    const [server, client] = [serverOf(process), clientOf(process)];
    const noted = Object.entries(server ? servingOf(server).watches : {}).flatMap(([table, paths]) =>
      [...mapEntries(paths)].flatMap(([path, watches]) =>
        watches.map(({ link }) => `${table} ${path} ${server && linkAt(server, link)?.stream?.client}`),
      ),
    );
    const served = rows.filter((row) => row.server.id === process.id);
    equal(served.flatMap((row) => held(row.onServer).map((entry) => `${entry} ${row.client.id}`)).sort(), noted.sort());
    if (client === null) continue;
    const own = rows.flatMap((row) => (row.client.id === process.id && row.inClient) || []);
    const kept = Object.entries(client.watches).flatMap(([table, paths]) =>
      [...mapEntries(paths)].map(([path]) => `${table} ${path}`),
    );
    equal(own.flatMap(({ entries }) => held(entries)).sort(), kept.sort());
    if (client.waitingEvents.some(({ path }) => path !== null))
      equal(
        own.flatMap(({ running, waiting }) => [running, ...waiting].map((event) => event?.path)),
        client.waitingEvents.map(({ path }) => path ?? ''),
      );
  }
  const message = step && messageOf(step);
  if (message?.type !== 'EVENT' || before === null) return;
  const count = (list: typeof rows): number => list.flatMap(({ travelling }) => travelling).length;
  ok(count(watchRows({ world: before, before, step: undefined })) > count(rows), 'an event travels until it arrives');
}
