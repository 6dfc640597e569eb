import type { ComponentProps, JSX } from 'react';

/** A button with a frame. `primary` is the usual choice of a dialog, and `quiet` shows its frame only under the pointer. */
export const Button = ({ className = '', ...rest }: ComponentProps<'button'>): JSX.Element => (
  <button type="button" className={`button ${className}`} {...rest} />
);

interface SelectProps<Value> extends Omit<ComponentProps<'select'>, 'value' | 'onChange'> {
  readonly value: Value;
  readonly values: readonly Value[];
  say(value: Value): string;
  choose(value: Value): void;
}

/** One of several values. Children stand before them, for example a first line that asks for a choice. */
export function Select<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  const { values, say, choose, children, ...rest } = props;
  const change = (text: string): void => {
    const chosen = values.find((each) => String(each) === text);
    if (chosen !== undefined) choose(chosen);
  };
  return (
    <select {...rest} onChange={({ target }) => change(target.value)}>
      {children}
      {values.map((each) => (
        <option key={each} value={each}>
          {say(each)}
        </option>
      ))}
    </select>
  );
}

/** A checkbox or a radio button. Its children are its label. */
export const Check = ({ children, ...rest }: ComponentProps<'input'>): JSX.Element => (
  <label>
    <input type="checkbox" {...rest} />
    {children}
  </label>
);

/** For a field that takes commands or names, which the browser must not correct. */
export const verbatim = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false } as const;
