import { type JSX, useMemo } from 'react';
import { LogTable } from '../../../ui/panels/log-table';
import { logSource } from './log-source';
import type { ZooKeeperPanelProps } from './zookeeper-panel';

/** The whole log of a server. The inspector's default panel shows only its end. */
export function LogPanel({ process }: ZooKeeperPanelProps): JSX.Element {
  const source = useMemo(() => logSource(process), [process]);
  return <LogTable source={source} />;
}
