import { type JSX, memo, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { nameIn } from '../../engine/kernel/world';
import { currentTrace } from '../../engine/runs/selectors';
import { wiredServer } from '../../state/player/acts/wired-server';
import { usePlayer } from '../../state/player/use-player';
import { Chevron } from '../controls/chevron';
import { late } from '../late/late';
import { useLayout } from '../layout/use-layout';

const ServerMenu = late(async () => (await import('./server-menu')).ServerMenu);

/** The name of the client, with the server of its next request. */
export const ServerChooser = memo(function ServerChooser(): JSX.Element {
  const t = useWords();
  const isPhone = useLayout().kind === 'phone';
  const [anchor, setAnchor] = useState<Element | null>(null);
  const name = usePlayer((state) => {
    const server = wiredServer(state);
    return server === null ? null : nameIn(currentTrace(state), server);
  });
  const server = name === null || isPhone ? name : t('story.client.on', { name });
  return (
    <>
      <button
        type="button"
        className="client-server"
        aria-label={t('story.client.server', { server: server ?? 'none' })}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-testid="client-server"
        onClick={({ currentTarget }) => setAnchor(anchor === null ? currentTarget : null)}
      >
        <b>{t('story.client')}</b>{' '}
        <span>
          {server}
          <Chevron />
        </span>
      </button>
      {anchor !== null && <ServerMenu anchor={anchor} close={() => setAnchor(null)} />}
    </>
  );
});
