import type { JSX } from 'react';
import { mapEntries } from '../../../../engine/kernel/persistent-map';
import { ownerOf } from '../../explain/overview';
import { linksOf, servingOf } from '../../model/server/turn';
import { usePanelWords } from '../use-panel-words';
import { Items, type ServerProps } from './service-panel';

/** The sessions whose end a server decides, in their buckets, and the sessions that are connected to it. */
export function SessionsPanel({ server, world }: ServerProps): JSX.Element {
  const say = usePanelWords();
  const { tracked, touched } = servingOf(server);
  const sessions = Array.from(mapEntries(tracked), ([id, session]) => ({ id, ...session }));
  const buckets = [...new Set(sessions.map(({ expiresAt }) => expiresAt))].sort((a, b) => a - b);
  const seconds = (milliseconds: number): number => Number((Math.max(0, milliseconds) / 1000).toFixed(1));
  const now = world.now / 1000;
  const lineOf = ({ id, timeout, heardAt, isClosing, isLocal }: (typeof sessions)[number]): string =>
    say(`sessions.${isClosing ? 'closing' : isLocal ? 'local' : 'tracked'}`, {
      ...{ client: ownerOf(world, id), timeout: seconds(timeout), silence: seconds(now - heardAt) },
    });
  const connected = linksOf(server).flatMap(({ session, isOpen }) =>
    session === null || !isOpen
      ? []
      : say(`sessions.${touched.includes(session) ? 'touched' : 'link'}`, { client: ownerOf(world, session), session }),
  );
  return (
    <>
      <p className="panel-note">
        {server.role?.type === 'leader'
          ? say('sessions.leader', { tick: server.config.tickTime })
          : say('sessions.other')}
      </p>
      {buckets.map((bucket) => (
        <section key={bucket}>
          <h3>{say('sessions.bucket', { at: seconds(bucket), left: seconds(bucket - now) })}</h3>
          <Items lines={sessions.filter(({ expiresAt }) => expiresAt === bucket).map(lineOf)} />
        </section>
      ))}
      <h3>{say('sessions.connected')}</h3>
      <Items lines={connected} />
    </>
  );
}
