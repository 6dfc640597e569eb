import type { ComponentProps, JSX, KeyboardEvent, ReactNode } from 'react';
import { indexAfterKey } from './roving';

interface TabsProps<Value> {
  readonly label: string;
  /** Null if no tab is chosen. */
  readonly value: Value | null;
  readonly values: readonly Value[];
  /** The id of the element that shows the chosen tab. */
  readonly panelId?: string;
  readonly className?: string;
  /** The tabs stand below each other, and Up and Down choose too. */
  readonly isVertical?: boolean;
  say(value: Value): ReactNode;
  choose(value: NoInfer<Value>): void;
  /** More attributes for the button of one tab. */
  propsOf?(value: Value): ComponentProps<'button'> & { readonly 'data-testid'?: string };
}

const sidewaysKeys: Readonly<Record<string, string>> = { ArrowDown: 'ArrowRight', ArrowUp: 'ArrowLeft' };

/** Tabs as in the ARIA practices: one tab stop, and the arrow keys choose. A row that is too long scrolls. */
export function Tabs<Value extends string | number>(props: TabsProps<Value>): JSX.Element {
  const { label, value, values, panelId, className = '', isVertical, say, choose, propsOf } = props;
  const index = value === null ? 0 : Math.max(0, values.indexOf(value));
  const move = (event: KeyboardEvent): void => {
    const key = (isVertical && sidewaysKeys[event.key]) || event.key;
    const goal = indexAfterKey({ ...event, key }, { index, count: values.length });
    const next = goal === null ? undefined : values[goal];
    if (goal === null || next === undefined) return;
    // Elsewhere on the page, these keys move through the run.
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.querySelectorAll('button')[goal]?.focus();
    choose(next);
  };
  return (
    <div
      className={`tabs ${className}`}
      role="tablist"
      aria-label={label}
      aria-orientation={isVertical ? 'vertical' : undefined}
      onKeyDown={move}
    >
      {values.map((each, position) => (
        <button
          key={each}
          ref={each === value ? reveal : undefined}
          type="button"
          role="tab"
          aria-selected={each === value}
          aria-controls={each === value ? panelId : undefined}
          tabIndex={position === index ? 0 : -1}
          onClick={() => choose(each)}
          {...propsOf?.(each)}
        >
          {say(each)}
        </button>
      ))}
    </div>
  );
}

/** Scrolls only the row, and not the page. It waits for the size of the row, because a dialog around it opens later. */
export function reveal(tab: HTMLElement | null): (() => void) | undefined {
  const row = tab?.parentElement;
  if (!row) return undefined;
  const observer = new ResizeObserver(() =>
    row.scrollTo({ left: tab.offsetLeft + (tab.offsetWidth - row.clientWidth) / 2 }),
  );
  observer.observe(row);
  return () => observer.disconnect();
}
