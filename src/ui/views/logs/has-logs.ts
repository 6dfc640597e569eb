import type { ProtocolEntry } from '../../../engine/contract/entry';

/** Whether the runs of a protocol can show their logs, slot under slot. */
export const hasLogs = ({ story }: Pick<ProtocolEntry, 'story'>): boolean => story.logs !== undefined;
