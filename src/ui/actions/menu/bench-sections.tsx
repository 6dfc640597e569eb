import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, type Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { ownName } from '../../../engine/story/own-name';
import { usePlayer } from '../../../state/player/use-player';
import { Select } from '../../controls';
import type { AnyAct, MenuItem } from './menu-items';
import { MenuRows, MenuSection } from './menu-rows';
import { linkItems, timerItems } from './process-items';
import { RequestForm } from './request-form';

interface BenchSectionsProps {
  readonly process: Process<ProtocolTypes>;
  readonly world: AnyWorld;
  readonly disk: readonly MenuItem[];
  /** The button that opens the form for a partition. */
  readonly split: JSX.Element;
  /** The button that lists what the disk can forget. */
  readonly forget: JSX.Element | false;
  perform(deed: AnyAct | string): void;
}

/** What the Workbench adds to the menu of a process: links, the disk, timers and requests. */
export function BenchSections({ process, world, disk, split, forget, perform }: BenchSectionsProps): JSX.Element {
  const t = useWords();
  const { portrait, dialect } = usePlayer(({ entry }) => entry);
  const name = nameIn(world, process.id);
  const timers = timerItems(process, (timer) => ownName(t, portrait, `timer.${timer}`));
  const others = world.processes.filter(({ id }) => id !== process.id);
  // The menu shows the link to one other process, which the user chooses.
  const [peer, choosePeer] = useState(others[0]?.id);
  const other = others.find(({ id }) => id === peer);
  return (
    <>
      {other !== undefined && (
        <section>
          <h2>{t('menu.section.network')}</h2>
          {split}
          {/* biome-ignore lint/a11y/noLabelWithoutControl: `Select` is one */}
          <label className="acts-peer">
            {t('menu.peer')}
            <Select
              value={other.id}
              values={others.map(({ id }) => id)}
              say={(id) => `${name} – ${nameIn(world, id)}`}
              choose={(id) => choosePeer(id)}
            />
          </label>
          <MenuRows key={other.id} items={linkItems(world, process, other)} perform={perform} />
        </section>
      )}
      {disk.length > 0 && (
        <section>
          <h2>{t('menu.section.disk')}</h2>
          <MenuRows items={disk} perform={perform} />
          {forget}
        </section>
      )}
      {timers.length > 0 && <MenuSection title={t('menu.section.timers')} items={timers} perform={perform} />}
      {process.status === 'up' && dialect.requests.length > 0 && (
        <section>
          <h2>{t('menu.section.request')}</h2>
          <RequestForm process={name} verbs={dialect.requests} send={perform} />
        </section>
      )}
    </>
  );
}
