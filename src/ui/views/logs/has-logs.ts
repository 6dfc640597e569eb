import type { ProtocolEntry } from '../../../engine/kernel/entry';

/** Whether the runs of a protocol can show their logs, slot under slot. */
export const hasLogs = ({ story }: Pick<ProtocolEntry, 'story'>): boolean => story.logs !== undefined;
