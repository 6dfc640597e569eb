import type { ComponentProps, JSX } from 'react';

interface SelectProps<Value> extends Omit<ComponentProps<'select'>, 'value' | 'onChange'> {
  /** A quiet one has no frame and no arrow. */
  readonly kind?: 'plain' | 'quiet';
  readonly value: Value;
  readonly values: readonly Value[];
  say(value: Value): string;
  choose(value: Value): void;
  testIdOf?(value: Value): string | undefined;
}

/** One of several values. Children stand before them, for example a first line that asks for a choice. */
export function Select<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  const { kind, values, say, choose, testIdOf, children, className = '', ...rest } = props;
  const change = (text: string): void => {
    const chosen = values.find((each) => String(each) === text);
    if (chosen !== undefined) choose(chosen);
  };
  return (
    <select
      {...rest}
      className={`${kind === 'quiet' ? 'quiet' : 'field'} ${className}`}
      onChange={({ target }) => change(target.value)}
    >
      {children}
      {values.map((each) => (
        <option key={each} value={each} data-testid={testIdOf?.(each)}>
          {say(each)}
        </option>
      ))}
    </select>
  );
}
