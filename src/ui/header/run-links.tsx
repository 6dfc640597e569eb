import type { JSX } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { Button } from '../controls';
import type { HeaderTool } from './tools';

/** What a feature offers about the run. A phone has it in its menu. */
export const runLinks = createStore<readonly HeaderTool[]>()(() => []);

export function RunLinks(): JSX.Element {
  const links = useStore(runLinks);
  return (
    <div className="header-links">
      {links.map(({ id, label, act }) => (
        <Button key={id} kind="quiet" data-testid={id} onClick={() => act()}>
          {label} <span aria-hidden="true">›</span>
        </Button>
      ))}
    </div>
  );
}
