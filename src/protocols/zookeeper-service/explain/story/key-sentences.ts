import type { ElectionPart, KeySentence, KeySentences } from '../../../../engine/contract/key-sentences';
import type { Claim } from '../../../../engine/contract/story';
import type { Setup } from '../../../../engine/kernel/world';
import {
  awaitsAcks,
  keySentences as ensemble,
  electionPart as partInEnsemble,
} from '../../../zookeeper/explain/story/key-sentences';
import type { Service } from '../../model/state';
import type { ClaimKind } from './kinds';
import { hasOnlyLateClients } from './late-clients';
import { fact, say } from './say';

/** What shows while a run plays. The servers have the same lines as without clients. */
export const keySentences = (setup: Setup<Service>): KeySentences<ClaimKind | 'restored'> => ({
  ...ensemble(setup),
  ...withClients,
  proposed: broadcast,
  pending: broadcast,
  unheard: broadcast,
  ...(setup.config.voters.length > 1 && !hasOnlyLateClients({ setup }) && { 'act.start': joining }),
});

/** A story that began with clients has no claim about a server between its start and its service. */
const joining: KeySentence<ClaimKind> = { says: ({ says }) => fact('line.joining', says.values) };

/** Only the reason for the write of a session names a client. */
const broadcast: KeySentence<ClaimKind | 'restored'> = {
  ...awaitsAcks,
  says: (claim) =>
    claim.because?.values.client === undefined
      ? (awaitsAcks.says?.(claim) ?? null)
      : fact('line.sessionWrite', { ...claim.says.values, ...claim.because.values }),
};

/** The reasons of other answers, such as `reads` and `failed`, are a part of the result. */
const withClients: KeySentences<ClaimKind> = {
  serverDies: { covers: ['noticed', 'votes', 'leaderLost'] },
  leaderLost: { covers: ['leaderLost'] },
  quorumLost: {},
  serving: {},
  rejoins: {},
  clientStarts: {},
  'connected.new': { covers: ['connected.new'] },
  'connected.all': {},
  'connected.again': { covers: ['connected.again'] },
  disconnected: {
    says: ({ says }) => say('line.keepsSession', says.values),
    covers: ['disconnected', 'leaderLost', 'noticed', 'votes'],
  },
  calls: {},
  created: {},
  direct: {},
  directRefused: {},
  dies: {},
  sessionClosed: {},
  recipe: {},
  'shows.waits': {},
  'holds.lock': {},
  'holds.shared': {},
  'holds.master': {},
  'holds.task': {},
  released: {},
};

export const electionPart = (claim: Claim): ElectionPart | null =>
  claim.kind === 'leaderLost' ? 'routine' : partInEnsemble(claim);
