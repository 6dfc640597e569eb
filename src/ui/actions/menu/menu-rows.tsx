import { type JSX, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { commandText } from '../../../engine/runs/command-text';
import { currentTrace, runUpTo } from '../../../engine/runs/selectors';
import { stagePosition } from '../../../state/player/position';
import { usePlayer } from '../../../state/player/use-player';
import type { AnyAct, MenuItem } from './menu-items';

interface RowsProps {
  readonly items: readonly MenuItem[];
  perform(act: AnyAct): void;
}

/** Some acts under a title. */
export const MenuSection = ({ title, ...rows }: RowsProps & { readonly title: string }): JSX.Element => (
  <section>
    <h2>{title}</h2>
    <MenuRows {...rows} />
  </section>
);

export function MenuRows({ items, perform }: RowsProps): JSX.Element[] {
  const entry = usePlayer((state) => state.entry);
  const trace = usePlayer((state) => currentTrace(stagePosition(state)));
  const step = usePlayer((state) => stagePosition(state).step);
  // The name of a message in a command depends on the others in flight.
  const past = useMemo(() => runUpTo(trace, step), [trace, step]);
  const commandOf = (act: AnyAct): string => commandText(act, past, entry);
  return items.map((item) => (
    <MenuRow key={`${item.id} ${Object.values(item.values).join(' ')}`} {...{ item, commandOf, perform }} />
  ));
}

interface MenuRowProps extends Pick<RowsProps, 'perform'> {
  readonly item: MenuItem;
  commandOf(act: AnyAct): string;
}

/** An act, its command, and a number if it needs one. The browser explains a number that is not possible. */
function MenuRow({ item, commandOf, perform }: MenuRowProps): JSX.Element {
  const t = useWords();
  const { id, values, amount, actFor } = item;
  const [text, setText] = useState(String(amount?.value ?? 0));
  const number = Number(text);
  const isPossible = amount === null || (text !== '' && number >= amount.least && number <= amount.most);
  const label = t(`menu.${id}`, values);
  if (actFor === null)
    return (
      <p className="acts-refused" data-menu-item={id}>
        {label}
      </p>
    );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        perform(actFor(number));
      }}
    >
      <button type="submit" data-menu-item={id}>
        {label}
        <code aria-hidden="true">{isPossible ? commandOf(actFor(number)) : '…'}</code>
      </button>
      {amount !== null && (
        <label>
          <input
            type="number"
            {...{ min: amount.least, max: amount.most, step: 'any', required: true, value: text }}
            aria-label={`${label}, ${amount.unit}`}
            onChange={({ target }) => setText(target.value)}
          />
          {amount.unit}
        </label>
      )}
    </form>
  );
}
