import type { ElectionPart, KeySentences } from '../../../../engine/contract/key-sentences';
import type { Claim, StorySentence } from '../../../../engine/contract/story';
import { nameIn, type Setup } from '../../../../engine/kernel/world';
import { bothLeaders, haveSameOldLeader, isPlainWait } from '../../../shared/faults/wait-lines';
import { sharedKeySentences, twoLines } from '../../../shared/key-sentences';
import { proved } from '../../../shared/proved';
import type { Paxos } from '../../model/state';
import type { ClaimKind } from './kinds';
import { say } from './parts';

type Table = KeySentences<ClaimKind | 'restored' | 'waiting'>;

const line = ({ kind, says }: Claim): StorySentence => say(`key.${kind}`, says.values);
const factLine = (claim: Claim): StorySentence => proved(line(claim));

const everyVariant: Table = {
  ...sharedKeySentences,
  triesAgain: { says: (claim) => (claim.says.values.kind === undefined ? null : factLine(claim)) },
  // Proposers without a quorum try forever. One sentence stands for all their ballots.
  inVain: {
    covers: ['inVain', 'waiting'],
    coversUnusual: (_, later) => isPlainWait(later),
    saysUnusual: (claim) => (isPlainWait(claim) ? claim.says : null),
  },
  waiting: { saysUnusual: ({ says }) => says },
};

const oneValue: Table = {
  ...everyVariant,
  opening: {},
  refuses: { says: factLine },
  chosen: { says: factLine, covers: ['learned'] },
  learned: { covers: ['learned'] },
};

export function basicKeySentences(setup: Setup<Paxos>): Table {
  const { proposers, quorums, main, ahead } = setup.config;
  const [first, second] = proposers.map((id) => nameIn({ setup }, id));
  const rivals = first && second ? say('opening.rivals', { first, second }) : null;
  return {
    ...oneValue,
    opening: { opening: ({ says }) => rivals && { says, because: rivals } },
    asksMain: {},
    prepares: {
      covers: ['counts'],
      isRelated: (own, later) => own.actor === later.actor,
      opening: twoLines(say, 'opening.prepares'),
    },
    counts: {},
    // A main proposer also proposes the values of others.
    proposes: main === null && !ahead ? { opening: twoLines(say, 'opening.proposes') } : {},
    chosen: { ...oneValue.chosen, ...(quorums.type === 'majority' && { opening: twoLines(say, 'opening.chosen') }) },
    mustPropose: { says: factLine },
    backsOff: {},
  };
}

/** The repair of a collision stays whole, because only its reason says why that value wins. */
export const fastKeySentences: Table = { ...oneValue, opened: {}, offers: {}, offersToo: {}, collision: {} };

export const multiKeySentences: Table = {
  ...everyVariant,
  multi: {},
  wantsToLead: {},
  preparesFor: {},
  leadsOnce: {},
  leadsAll: {
    covers: ['waiting'],
    isRelated: haveSameOldLeader,
    coversUnusual: haveSameOldLeader,
    saysUnusual: bothLeaders,
  },
  slotChosen: {
    says: factLine,
    covers: ['slotKnown'],
    isRelated: (own, later) => own.says.values.slot === later.says.values.slot,
  },
  slotKnown: {},
  catchesUp: {},
  givesUp: {},
  stepsDown: { says: factLine },
};

const aborts: readonly ClaimKind[] = ['undoes', 'abortsUnasked'];

export const commitKeySentences: Table = {
  ...everyVariant,
  waitFor: { says: line },
  transfer: { says: factLine, covers: ['saidYes'] },
  requested: { says: factLine, covers: ['saidYes', 'fixed.commit'] },
  saidYes: { says: factLine, covers: ['saidYes'] },
  saidNo: { covers: ['saidYes', 'fixed.abort'] },
  asksToFinish: {},
  stopsWaiting: {},
  startsBallot: {},
  takesOver: {},
  proposesNo: { covers: ['fixed.abort'] },
  keepsNo: { covers: ['fixed.abort'] },
  keepsYes: { covers: ['fixed.commit'] },
  'fixed.commit': {},
  // After a lost disk, it has no reason that the line could tell.
  'decided.commit': { says: (claim) => claim.because && line(claim), covers: ['commits'] },
  'decided.abort': { covers: aborts },
  commits: { covers: ['commits'] },
  undoes: { covers: aborts },
  abortsUnasked: { covers: aborts },
  'all.commit': {},
  'all.abort': {},
};

export const electionPart = ({ kind }: Claim): ElectionPart | null => (kind === 'wantsToLead' ? 'routine' : null);
