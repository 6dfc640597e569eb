import type { Overview, ProtocolPanel } from '../../../ui/panels/panel';
import { comparison } from '../explain/search-hints';
import { AccountsPanel } from './accounts-panel';
import { commitPanel } from './commit-panel';
import { Comparison } from './comparison/comparison';
import { CountersPanel } from './counters-panel';

export const overview: Overview = {
  ...comparison,
  component: Comparison,
};
export const panels: readonly ProtocolPanel[] = [
  commitPanel('counters', 'atomic-commit.panel.counters', CountersPanel),
  commitPanel('accounts', 'atomic-commit.panel.accounts', AccountsPanel),
];
