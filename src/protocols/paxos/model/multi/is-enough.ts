import type { ProcessId } from '../../../../kernel/ids';
import { isQuorum, type Phase } from '../quorums';
import type { MultiConfig } from './state';

/** Whether these processes include a quorum. A leader that is no acceptor must not count itself. */
export const isEnough = ({ quorums, acceptors }: MultiConfig, phase: Phase, ids: readonly ProcessId[]): boolean =>
  isQuorum(
    quorums,
    acceptors,
    phase,
    ids.filter((id) => acceptors.includes(id)),
  );
