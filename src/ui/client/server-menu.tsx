import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { ProcessId } from '../../engine/kernel/ids';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { chosenServer } from '../../state/player/acts/targets';
import { usePlayer } from '../../state/player/use-player';
import { useStillTime } from '../actions/menu/use-still-time';
import { Menu } from '../controls/menu';

/** Chooses the server of Write and Read, while time stands still. */
export function ServerMenu({ anchor, close }: { readonly anchor: Element; close(): void }): JSX.Element {
  const t = useWords();
  const { processes } = usePlayer((state) => currentTrace(state).setup);
  const chosen = usePlayer((state) => chosenServer(state, worldAtPlayhead(state)));
  const chooseServer = usePlayer((state) => state.chooseServer);
  useStillTime(true);
  const choice = (id: ProcessId | null, name: string): JSX.Element => (
    <button
      key={id}
      type="button"
      aria-pressed={id === chosen}
      onClick={() => {
        chooseServer(id);
        close();
      }}
    >
      {name}
    </button>
  );
  return (
    <Menu name={t('menu.clientServer')} anchor={anchor} close={close}>
      <section className="server-menu">
        <h2>{t('menu.clientServer')}</h2>
        <div className="segments">
          {choice(null, t('menu.clientServer.leader'))}
          {processes.map(({ id, name }) => choice(id, name))}
        </div>
      </section>
    </Menu>
  );
}
