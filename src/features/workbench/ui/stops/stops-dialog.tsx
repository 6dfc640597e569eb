import { type JSX, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { milestoneName } from '../../../../engine/story/own-name';
import { readableCondition } from '../../../../state/player/playback/readable-condition';
import { usePlayer, usePlayerStore } from '../../../../state/player/use-player';
import { Button, Check, Select } from '../../../../ui/controls';
import { Dialog } from '../../../../ui/controls/dialog';
import { ConditionForm } from './condition-form';
import './stops.css';

/** Runs to a condition or sets a breakpoint there. The user types the condition or picks a ready one. */
export function StopsDialog(): JSX.Element {
  const t = useWords();
  const [text, setText] = useState('');
  const { protocol, portrait } = usePlayer((state) => state.entry);
  const breakpoints = usePlayer((state) => state.breakpoints);
  const { toggleBreakpoint, removeBreakpoint } = usePlayerStore().getState();
  const nameOf = (ready: string): string =>
    general.includes(ready) ? t(`stops.ready.${ready}`) : milestoneName(t, portrait, ready);
  return (
    <Dialog id="stops" title={t('stops.title')}>
      <ConditionForm text={text} write={setText} />
      {/* A choice writes its condition into the input, so that the user learns the language. */}
      <Select<string>
        className="field"
        data-testid="ready"
        aria-label={t('stops.ready')}
        value=""
        values={[...general, ...protocol.milestones]}
        say={nameOf}
        choose={setText}
      >
        <option value="" disabled>
          {t('stops.ready')}
        </option>
      </Select>
      <h3>{t('stops.list')}</h3>
      {breakpoints.length === 0 ? <p>{t('stops.none')}</p> : null}
      <ul className="breakpoints" aria-live="polite" data-testid="breakpoints">
        {breakpoints.map(({ id, text, isOn }) => (
          <li key={id} className="field-row">
            <Check checked={isOn} onChange={() => toggleBreakpoint(id)}>
              <code title={text}>{readableCondition(text)}</code>
            </Check>
            <Button
              kind="quiet"
              aria-label={t('stops.remove', { condition: readableCondition(text) })}
              onClick={() => removeBreakpoint(id)}
            >
              ✕
            </Button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

/** The ready conditions that every protocol has. */
const general = ['milestone', 'broken', 'settled'];
