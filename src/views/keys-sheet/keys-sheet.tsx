import type { JSX } from 'react';
import { useWords } from '../../i18n/use-words';
import { usePresenting } from '../../player/presenting';
import { Modal } from '../modal/modal';
import { isForSpeaker, presenterCaps } from '../presenter/presenter-keys';
import { capsOf } from './caps-of';
import { keyBindings } from './keys';
import './keys-sheet.css';

export function KeysSheet(): JSX.Element {
  const t = useWords();
  return (
    <Modal id="keys" title={t('keys.title')}>
      <KeysLists isPresenting={usePresenting((now) => now.isOn)} />
      <p className="hint">{t('keys.hint')}</p>
    </Modal>
  );
}

/** A speaker sees the keys for speakers first, and no other meaning of these keys. */
export function KeysLists({ isPresenting }: { readonly isPresenting: boolean }): JSX.Element {
  const t = useWords();
  const page = (
    <dl className="keys-sheet">
      {Object.entries(keyBindings).map(([key, action]) =>
        isPresenting && isForSpeaker(key) ? null : (
          <KeysRow key={action} caps={capsOf(key)} what={t(`keys.${action}`)} />
        ),
      )}
    </dl>
  );
  return (
    <>
      {isPresenting ? null : page}
      <h3>{t('presenter.keys')}</h3>
      <dl className="keys-sheet">
        {presenterCaps.map(({ action, caps }) => (
          <KeysRow key={action} caps={caps} what={t(`presenter.key.${action}`)} />
        ))}
      </dl>
      {isPresenting ? <h3>{t('keys.others')}</h3> : null}
      {isPresenting ? page : null}
    </>
  );
}

function KeysRow({ caps, what }: { readonly caps: readonly string[]; readonly what: string }): JSX.Element {
  const t = useWords();
  return (
    <div className="keys-row">
      <dt>
        {caps.map((cap) => (
          <kbd key={cap}>{cap === '␣' ? t('keys.cap.space') : cap}</kbd>
        ))}
      </dt>
      <dd>{what}</dd>
    </div>
  );
}
