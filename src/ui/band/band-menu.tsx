import { type CSSProperties, type JSX, useRef } from 'react';
import { Select } from '../controls';

interface BandMenuProps<Value> {
  readonly label: string;
  readonly style?: CSSProperties | undefined;
  readonly value: Value;
  readonly values: readonly Value[];
  say(value: Value): string;
  choose(value: Value): void;
  testIdOf?(value: Value): string | undefined;
}

/** A choice in the band. After a choice by pointer, it gives the arrow keys back to the run. */
export function BandMenu<Value extends string | number>({ label, choose, ...rest }: BandMenuProps<Value>): JSX.Element {
  const clicked = useRef<HTMLElement | null>(null);
  return (
    <Select
      {...rest}
      kind="quiet"
      className="band-menu"
      aria-label={label}
      title={label}
      onPointerDown={({ currentTarget }) => {
        clicked.current = currentTarget;
      }}
      choose={(value) => {
        choose(value);
        clicked.current?.blur();
        clicked.current = null;
      }}
    />
  );
}
