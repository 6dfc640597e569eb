import type { ProtocolEntry } from '../../engine/contract/entry';

/** Whether its runs can show a client. Real logs say nothing about one. */
export const offersClient = ({ story, continued }: ProtocolEntry): boolean =>
  story.buttons !== undefined && continued === undefined;
