import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { usePresenting } from '../../state/page/talk/presenting';
import { usePage } from '../../state/page/use-page';
import { Dialog } from '../controls/dialog';
import { Check } from '../controls/field';
import { areCharacterKeysOn, setCharacterKeys } from '../keys/character-keys';
import { capsOf } from './caps-of';
import { helpTextOf, keyBindings } from './keys';
import { isLessonAction } from './lesson-actions';
import { isForSpeaker, presenterCaps } from './presenter-keys';
import './keys-sheet.css';

export function KeysSheet(): JSX.Element {
  const t = useWords();
  const isLesson = usePage(({ where }) => 'stop' in where.route);
  return (
    <Dialog id="keys" title={t('keys.title')}>
      <Check defaultChecked={areCharacterKeysOn()} onChange={({ target }) => setCharacterKeys(target.checked)}>
        {t('keys.characters')}
      </Check>
      <p className="hint">{t('keys.hint')}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the lists */}
      <div className="keys-lists" tabIndex={0}>
        <KeysLists isPresenting={usePresenting((now) => now.isOn)} isLesson={isLesson} />
      </div>
    </Dialog>
  );
}

/** A speaker sees the keys for speakers first, and no other meaning of these keys. */
export function KeysLists({
  isPresenting,
  isLesson,
}: {
  readonly isPresenting: boolean;
  readonly isLesson: boolean;
}): JSX.Element {
  const t = useWords();
  const row = (id: string, caps: readonly string[]): JSX.Element => (
    <div key={id} className="keys-row">
      <dt>
        {caps.map((cap) => (
          <kbd key={cap}>{cap === '␣' ? t('keys.cap.space') : cap}</kbd>
        ))}
      </dt>
      <dd>{t(id)}</dd>
    </div>
  );
  const keys = Object.entries(keyBindings).filter(
    ([key, action]) => !(isPresenting && isForSpeaker(key)) && (!isLesson || isLessonAction(action)),
  );
  const page = (
    <dl className="keys-sheet">
      {keys.map(([key, action]) => row(helpTextOf(action), capsOf(key)))}
      {row('keys.move', ['<', '>'])}
    </dl>
  );
  return (
    <>
      {isPresenting ? null : page}
      <h3>{t('presenter.keys')}</h3>
      <dl className="keys-sheet">
        {Object.entries(presenterCaps).map(([action, caps]) => row(`presenter.key.${action}`, caps))}
        {isLesson && row('presenter.key.jump', ['g'])}
        {isLesson && row('presenter.key.code', ['q'])}
        {isLesson && row('presenter.key.vote', ['v', 'w'])}
      </dl>
      {isPresenting ? <h3>{t('keys.others')}</h3> : null}
      {isPresenting ? page : null}
    </>
  );
}
