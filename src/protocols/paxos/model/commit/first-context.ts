import type { BootInput } from '../../../../engine/kernel/protocol';
import { knownAtStart } from '../../../shared/turn';
import type { CommitContext, PaxosCommit } from './state';

/** Field by field: a run has only one transaction, so with spreads the starts took a sixth of its time. */
export function firstContext(input: BootInput<PaxosCommit>): CommitContext {
  const { self, config, rulesOff, stable, durable, unsaved } = knownAtStart(input);
  return {
    self,
    config,
    rulesOff,
    stable,
    durable,
    unsaved,
    refuses: false,
    asked: 0,
    clients: [],
    ballot: 0,
    promises: [],
    proposal: null,
    seen: 0,
    decision: null,
    heard: [],
  };
}
