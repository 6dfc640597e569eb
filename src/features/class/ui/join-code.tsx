import type { JSX } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useWords } from '../../../engine/i18n/use-words';
import { memoryOver } from '../../../state/page/memory';
import { Button } from '../../../ui/controls';
import { isLocal } from '../../../ui/files/is-local';
import { joinAddress, relayPath } from '../model/addresses';
import { shownCode } from '../model/keys';
import type { LecturerSession } from '../model/lecturer-session';
import { thisPage } from './browser-wire';
import { QrCode } from './qr-code';

export interface OfSession {
  readonly session: LecturerSession;
}

const memory = memoryOver(() => window.localStorage);

/** A laptop can have several addresses. This is the one that the lecturer has chosen. */
const chosenPage = createStore<string | null>(() => memory.read('roomPage'));

export function choosePage(page: string): void {
  memory.write('roomPage', page);
  chosenPage.setState(page);
}

export function useRoomPage({ store }: LecturerSession): string {
  const chosen = useStore(chosenPage);
  return useStore(store, ({ pages }) => pages.find((page) => page === chosen) ?? pages[0] ?? thisPage());
}

/** How to join: the QR code and the short code. A small one leaves out the address. */
export function JoinCode({ session, isSmall = false }: OfSession & { readonly isSmall?: boolean }): JSX.Element | null {
  const t = useWords();
  const room = useStore(session.store, (state) => state.class.room);
  const page = useRoomPage(session);
  if (room === null) return null;
  return (
    <div className={isSmall ? 'class-join is-small' : 'class-join'} data-testid={isSmall ? undefined : 'class-join'}>
      <QrCode link={joinAddress(page, room)} />
      <div>
        {!isSmall && (
          <>
            <p>{t('class.join.scan')}</p>
            <h2>{page.replace(/^http:\/\//, '') + relayPath}</h2>
          </>
        )}
        <p>{t('class.join.code')}</p>
        <strong data-testid="class-code">{shownCode(room)}</strong>
        {!isSmall && isLocal(page) && <p role="note">{t('class.join.local')}</p>}
      </div>
    </div>
  );
}

/** Null while all is well. */
export function Trouble({ session }: OfSession): JSX.Element | null {
  const t = useWords();
  const link = useStore(session.store, (state) => state.link);
  const isStored = useStore(session.store, (state) => state.isStored);
  if (link === 'online' && isStored) return null;
  return (
    <span className="class-trouble" role="status" data-testid="class-trouble">
      {link === 'online' ? t('class.unstored') : t('class.link', { link })}
      {link === 'replaced' && <Button onClick={session.redial}>{t('class.here')}</Button>}
    </span>
  );
}
