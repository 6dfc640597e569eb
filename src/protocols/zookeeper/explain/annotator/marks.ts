import type { LaneMark } from '../../../../engine/contract/annotator';
import type { Facts } from '../../../../engine/kernel/protocol';
import { type DeedWithFacts, deedsIn } from '../../../shared/narration';
import { readable } from '../narrate';
import { logChangeIn, type ServerStep, statesAround } from './server-step';

/** The rules and milestones that stand on a lane. Each has the text `mark.NAME`. */
export type MarkKinds = Readonly<Record<string, LaneMark['kind']>>;

const kinds: MarkKinds = {
  electionStarted: 'role',
  'round-newer': 'note',
  'round-older': 'note',
  'votes-quorum': 'note',
  'epoch-too-old': 'decision',
  'follower-ahead': 'decision',
  'best-history': 'decision',
  'kept-after-truncation': 'note',
  'cannot-truncate': 'note',
  'learner-silent': 'timeout',
  'quorum-lost': 'timeout',
  'counter-exhausted': 'note',
  'disk-before-vote': 'waiting',
  serving: 'role',
  upToDate: 'note',
};

export function marks(context: ServerStep): readonly LaneMark[] {
  const found = deedsIn(context.step).flatMap((deed) => markOf(context, deed) ?? []);
  const change = logChangeIn(context);
  if (change === null) return found;
  return [mark(change.kind === 'commits' ? 'commit' : 'decision', change.kind, { zxid: change.zxid }), ...found];
}

export const mark = (kind: LaneMark['kind'], key: string, values: Facts): LaneMark => ({
  kind,
  name: key,
  id: `zookeeper.mark.${key}`,
  values,
});

function markOf(context: ServerStep, { name, facts }: DeedWithFacts): LaneMark | null {
  const { trace, process } = context;
  switch (name) {
    case 'leaderElected': {
      if (facts.leader === process) return mark('role', 'leading', {});
      const isObserver = statesAround(context)?.[1].isObserver;
      return mark('role', isObserver ? 'observing' : 'following', readable(facts, trace));
    }
    case 'committed':
      return mark('commit', 'commits', facts);
    // The leader's own ACK counts like the others, but has no arrow.
    case 'ack-counted':
    case 'new-leader-acked':
      return facts.from === process ? mark('note', name, facts) : null;
    case 'leader-lost':
      // The lane of the leader shows why it has closed the connection.
      if (facts.reason === 'leaderGone') return null;
      return mark(facts.reason === 'leaderSilent' ? 'timeout' : 'note', name, readable(facts, trace));
    // Each wait is longer than the last. Without its values, the mark folds with those before it.
    case 'election-resend':
      return mark('timeout', name, {});
    default: {
      const kind = kinds[name];
      return kind === undefined ? null : mark(kind, name, readable(facts, trace));
    }
  }
}
