import type { ComponentType } from 'react';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import { type ViewName, viewNames } from '../../engine/story/view-facts';
import { late } from '../late/late';
import type { ViewProps } from '../layout/box';
import { hasAlgorithm } from '../views/algorithm/algorithms';
import { hasLogs } from '../views/logs/has-logs';
import { StatesView } from '../views/states/states-view';
import { TimeView } from '../views/time/time-view';

export interface View {
  readonly Picture: ComponentType<ViewProps>;
  isOffered(entry: ProtocolEntry): boolean;
}

export const views: Readonly<Record<ViewName, View>> = {
  // A run that was observed in real logs has no state machine and no messages.
  states: { Picture: StatesView, isOffered: ({ continued }) => continued === undefined },
  algorithm: {
    Picture: late(async () => (await import('../views/algorithm/algorithm-view')).AlgorithmView),
    isOffered: hasAlgorithm,
  },
  logs: { Picture: late(async () => (await import('../views/logs/logs-view')).LogsView), isOffered: hasLogs },
  znodes: {
    Picture: late(async () => (await import('../views/znodes/znodes-view')).ZnodesView),
    isOffered: ({ znodes }) => znodes !== undefined,
  },
  time: { Picture: TimeView, isOffered: () => true },
  messages: {
    Picture: late(async () => (await import('../views/messages/messages-view')).MessagesView),
    isOffered: ({ continued }) => continued === undefined,
  },
};

export const offeredViews = (entry: ProtocolEntry): readonly ViewName[] =>
  viewNames.filter((name) => views[name].isOffered(entry));

/** The chosen view, or Time if the protocol lacks it. */
export const shownView = (entry: ProtocolEntry, chosen: ViewName): ViewName =>
  views[chosen].isOffered(entry) ? chosen : 'time';
