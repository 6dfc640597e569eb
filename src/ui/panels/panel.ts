import type { JSX } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Tool } from '../../engine/contract/search-hints';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Trace } from '../../engine/kernel/trace';
import type { Process, World } from '../../engine/kernel/world';
import type { Registry } from '../../engine/runs/registry';

/** The tab of the inspector. It stays when the user selects another process that has it. */
export const chosenTab = createStore<{ readonly id: string }>()(() => ({ id: '' }));

/** What a panel of the inspector is shown: the process at the playhead, and the world before the last step. */
export interface PanelProps<P extends ProtocolTypes = ProtocolTypes> {
  readonly process: Process<P>;
  readonly world: World<P>;
  /** Null at the very start, where nothing has happened yet. */
  readonly before: World<P> | null;
  readonly trace: Trace<P>;
}

/** A tab that only one protocol has. It replaces the inspector's own tab with the same id (`log`). */
export interface ProtocolPanel {
  readonly id: string;
  /** Entry of the catalogues that names the tab. */
  readonly labelId: string;
  /** The kinds of process that have this tab. By default all have it. */
  readonly kinds?: readonly string[] | undefined;
  readonly component: (props: PanelProps) => JSX.Element;
}

/** A table or a dialog that a protocol adds. It compares many runs, or is a tool for the current one. */
export interface Overview extends Tool {
  readonly component: (props: { readonly registry: Registry }) => JSX.Element;
}
