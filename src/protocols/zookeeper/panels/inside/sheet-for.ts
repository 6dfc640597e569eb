import type { Claim } from '../../../../engine/contract/story';
import type { ClaimKind } from '../../explain/story/kinds';

/** For each sheet, the kinds of the claims whose subject it shows. */
export type KindsOfSheets<Kind extends string> = Readonly<Record<string, readonly Kind[]>>;

const kinds: KindsOfSheets<ClaimKind> = {
  votes: [
    'votes',
    'best',
    'outdated',
    'enough',
    'counted',
    'elected',
    'noticed',
    'tooFew',
    'noSide',
    'join.starts',
    'join.asks',
    'unled',
  ],
  requests: [
    'proposed',
    'pending',
    'unheard',
    'several',
    'committed',
    'onlyCommitted',
    'unsafe',
    'reads',
    'answeredEarly',
    'oldData',
  ],
  'catch-up': [
    'sync.equal',
    'sync.hasAll',
    'sync.missing',
    'sync.drop',
    'sync.dropped',
    'sync.replace',
    'sync.again',
    'sync.snapshot',
    'sync.empty',
    'hole',
  ],
  'start-up': ['start.new', 'start.equal', 'start.differ', 'act.start'],
};

export const sheetIn = (table: KindsOfSheets<string>, { kind }: Claim): string | null =>
  Object.keys(table).find((id) => table[id]?.includes(kind)) ?? null;

export const sheetFor = (claim: Claim): string | null => sheetIn(kinds, claim);
