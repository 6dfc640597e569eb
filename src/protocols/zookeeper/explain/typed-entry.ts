import type { Transaction } from '../model/messages';
import type { Zxid } from '../model/zxid';

/** The znode that an entry of an initial log creates. */
export const typedPath = (zxid: Zxid): string => `/t${zxid.toString(16)}`;

/** Whether the user gave only the zxid of this entry. Nobody chose its path, so sentences and blocks leave that out. */
export const isTyped = ({ zxid, body, origin }: Transaction): boolean =>
  origin === null && body.type === 'create' && body.path === typedPath(zxid);
