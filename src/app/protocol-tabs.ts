import type { ProtocolTab } from '../engine/runs/protocol-tab';
import { packages } from '../protocols/packages';

const replacementsOf = (protocol: string): readonly string[] =>
  packages.flatMap(({ replaces, protocols }) => (replaces?.protocol === protocol ? protocols : []));

/** The tabs of all packages, from left to right. */
export const protocolTabs: readonly ProtocolTab[] = packages
  .flatMap(({ tabs = [] }) => tabs)
  .map((tab) => ({ ...tab, protocols: [...tab.protocols, ...tab.protocols.flatMap(replacementsOf)] }))
  .toSorted((a, b) => a.place - b.place);

export const tabRuns: readonly string[] = protocolTabs.flatMap(({ healthyRun, variants }) => [healthyRun, ...variants]);
