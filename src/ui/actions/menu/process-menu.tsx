import { type JSX, useState } from 'react';
import type { Variables } from '../../../engine/contract/algorithm';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { isRunning, nameIn, type Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { ownName } from '../../../engine/story/own-name';
import { useOpenDialog } from '../../../state/page/use-page';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Menu } from '../../controls/menu';
import { hasScissors } from '../hands/offer-scissors';
import { BenchSections } from './bench-sections';
import type { AnyAct } from './menu-items';
import { MenuRows } from './menu-rows';
import { OwnItems } from './own-items';
import { clockItems, peerItems } from './process-items';
import { processOffers } from './process-offers';
import { VariableList } from './variable-list';
import './process-menu.css';

export interface ProcessMenuProps {
  readonly process: Process<ProtocolTypes>;
  readonly world: AnyWorld;
  readonly variables: Variables | null;
  readonly anchor: Element;
  perform(deed: AnyAct | readonly AnyAct[] | string, name?: string): void;
  close(): void;
}

/** The menu behind "More": the variables, and the common verbs after those of the protocol. The Workbench adds everything that needs a number or a text. */
export function ProcessMenu({ process, world, variables, anchor, perform, close }: ProcessMenuProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const entry = usePlayer((state) => state.entry);
  const isWorkbench = usePlayer((state) => state.isWorkbench);
  const openDialog = useOpenDialog();
  const [shown, show] = useState<'all' | 'links' | 'losses'>('all');
  const name = nameIn(world, process.id);
  const timerName = (timer: string): string => ownName(t, entry.portrait, `timer.${timer}`);
  const { goOn, timers, life, disk, losses, move } = processOffers(process, world, { entry, isWorkbench, timerName });
  const openSplit = (): void => {
    close();
    openDialog('partition');
  };
  const split = (
    <button type="button" onClick={openSplit} data-menu-item="split">
      {t('hands.split')}
    </button>
  );
  const menu = { name: t('menu.of', { what: name }), anchor, close };
  const forget = losses.length > 0 && (
    <button type="button" onClick={() => show('losses')} data-menu-item="forget">
      {t('menu.forget')}
    </button>
  );
  if (shown === 'losses')
    return (
      <Menu {...menu}>
        <section className="process-menu" key="losses" ref={focusFirst}>
          <h2>{t('menu.forget.title', { name })}</h2>
          {losses.map(({ what, acts }) => (
            <button
              key={what}
              type="button"
              onClick={() => perform(acts, t('story.did.forget', { name }))}
              data-menu-item={`forget-${what}`}
            >
              {t('menu.forget.what', { what })}
              <code aria-hidden="true">{`forget ${name} ${what}`}</code>
            </button>
          ))}
        </section>
      </Menu>
    );
  if (shown === 'links')
    return (
      <Menu {...menu}>
        <section className="process-menu" key="links" ref={focusFirst}>
          <h2>{t('hands.links', { name })}</h2>
          <MenuRows items={peerItems(world, process)} perform={perform} />
          {!hasScissors(player) && split}
        </section>
      </Menu>
    );
  return (
    <Menu {...menu}>
      <section className="process-menu">
        <h2>{name}</h2>
        {variables && <VariableList variables={variables} isOnDisk={!isRunning(process)} />}
        <OwnItems verbs={entry.story.moreVerbs?.(process, world) ?? []} perform={perform} close={close} />
        {goOn?.refusal === null && (
          <button type="button" onClick={() => perform(goOn.acts, t('menu.goOn.did'))} data-menu-item="goOn">
            {t('menu.goOn')}
          </button>
        )}
        {goOn?.refusal && (
          <p className="acts-refused" data-menu-item="goOn">
            {t('menu.goOn.refused', { why: goOn.refusal })}
          </p>
        )}
        <MenuRows items={[...timers, ...life, ...(isWorkbench ? clockItems(process) : disk)]} perform={perform} />
        {!isWorkbench && forget}
        {!isWorkbench && move !== null && (
          <button
            type="button"
            onClick={() => perform(move.acts, t(`story.did.${move.id}`, { name }))}
            data-menu-item={move.id}
          >
            {t(`menu.${move.id}`)}
          </button>
        )}
        {!isWorkbench && world.processes.length > 1 && (
          <button type="button" onClick={() => show('links')} data-menu-item="links">
            {t('hands.oneLink')}
          </button>
        )}
      </section>
      {isWorkbench && <BenchSections {...{ process, world, perform, disk, split, forget }} />}
    </Menu>
  );
}

const focusFirst = (section: HTMLElement | null): void => section?.querySelector('button')?.focus();
