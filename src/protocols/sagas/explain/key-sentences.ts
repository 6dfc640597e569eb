import type { ActKind } from '../../../engine/contract/claim-kinds';
import type { KeySentences } from '../../../engine/contract/key-sentences';
import type { Claim, StorySentence } from '../../../engine/contract/story';
import type { Setup } from '../../../engine/kernel/world';
import { sharedKeySentences, twoLines } from '../../shared/key-sentences';
import { proved } from '../../shared/proved';
import { type Milestone, type Pattern, type Shop, stock } from '../model/state';
import { say } from './situation';

type Table = KeySentences<Milestone | ActKind | 'idle'>;

export const keySentences = ({ config }: Setup<Shop>): Table => tables[config.pattern];

const line = ({ kind, says }: Claim): StorySentence => say(`story.key.${kind}`, says.values);
const factLine = (claim: Claim): StorySentence => proved(line(claim));

/** The line tells only the milestone's own reason. A wait or a failed order can have replaced that. */
const lineWithCause = (claim: Claim): StorySentence | null =>
  claim.because?.surprise === claim.kind ? factLine(claim) : null;

const common: Table = {
  ...sharedKeySentences,
  idle: {},
  retried: {},
  repeated: {
    says: line,
    covers: ['repeated'],
    isRelated: (own, later) => own.says.values.call === later.says.values.call,
  },
};

const undoing: Table = {
  ...common,
  rejected: { saysUnusual: (claim) => (claim.says.values.error === 'BUSY' ? lineWithCause(claim) : null) },
  refused: { saysUnusual: lineWithCause },
  cancelling: { saysUnusual: lineWithCause },
  empty: {},
  completed: {},
  cancelled: {},
};

const tables: Readonly<Record<Pattern, Table>> = {
  saga: {
    ...undoing,
    idle: { opening: twoLines(say, 'story.opening.idle') },
    'act.request': { covers: ['begun'] },
    begun: {},
    applied: {
      opening: (claim) => twoLines(say, `story.opening.${claim.actor === stock ? 'stock' : 'account'}`)(claim),
    },
    compensated: { says: factLine },
    completed: { opening: ({ says }) => ({ says, because: say('story.opening.completed.because') }) },
  },
  tcc: {
    ...undoing,
    begun: { says: factLine, covers: ['tried'] },
    tried: {},
    confirming: { says: factLine, covers: ['confirmed'] },
    confirmed: {},
    released: {},
  },
  outbox: { ...common, placed: {}, applied: { saysUnusual: lineWithCause }, delivered: {} },
};
