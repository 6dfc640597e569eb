import { createStore } from 'zustand/vanilla';
import type { HeaderTool } from './tools';

/** What a feature offers about the run. A laptop shows it above the arcs, and a phone in the menu. */
export const runLinks = createStore<readonly HeaderTool[]>()(() => []);
