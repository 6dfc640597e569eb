import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { type Columns, lanePitch } from '../../../engine/messages/diagram/lanes';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePlayer } from '../../../state/player/use-player';
import { returnsFocus } from '../../controls/return-focus';
import { ProcessButton } from '../../stage/process-button';
import { nameWidth } from './columns';
import { changeLaneChoice } from './lane-choice';

const fingerWidth = 44;

/** Each name chooses its process, as a card does. A lane of several servers first splits into their lanes. */
export function NameButtons({ columns }: { readonly columns: Columns }): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  const percent = (length: number): string => `${(100 * length) / columns.width}%`;
  return (
    <div className="name-buttons">
      {columns.lanes.map(({ name, processes: [id, ...others], x }) => {
        const width = Math.min(lanePitch(columns), Math.max(fingerWidth, nameWidth(name)));
        const style = { left: percent(x), width: percent(width) };
        return id !== undefined && others.length === 0 ? (
          <ProcessButton key={id} id={id} style={style} />
        ) : (
          <button
            key={id}
            ref={returnsFocus}
            type="button"
            style={style}
            aria-label={`${name}: ${t('messages.eachServer')}`}
            onClick={() => changeLaneChoice(setup, { showsEachServer: true })}
          />
        );
      })}
    </div>
  );
}
