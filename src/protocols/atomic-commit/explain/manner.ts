import type { Facts } from '../../../engine/kernel/protocol';
import type { Deed, Manner } from '../../shared/narration';
import type { AtomicCommit } from '../model/state';
import { writeRequest } from './dialect/request-words';

const idFacts = new Set([
  ...['from', 'backup', 'candidate', 'process', 'other'],
  ...['asked', 'missing', 'no', 'participants', 'silent', 'without'],
]);

/** Rules come before milestones, which only name their result. Counted messages come last. */
const weight = ({ type, name }: Deed): number => {
  if (type === 'milestone') return name === 'decided' ? 3 : 1;
  return minor.includes(name) ? 0 : 2;
};
const minor = ['lock-taken', 'ack-counted', 'precommit-acknowledged', 'prepared-before-yes', 'decision-before-ack'];

const written = (key: string, value: Facts[string]): string | null =>
  (key === 'tx' || key === 'holder') && typeof value === 'number' ? `T${value}` : null;

/** How the steps of atomic commit are told. */
export const manner: Manner<AtomicCommit> = {
  ...{ catalogue: 'atomic-commit', idFacts, weight, written, request: writeRequest },
};
