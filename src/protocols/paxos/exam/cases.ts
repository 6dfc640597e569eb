import type { Case, Draw } from '../../../engine/contract/exam';
import { clusterSize, majorityOf, nearbyNumbers, oneOf, shuffled } from '../../shared/draws';
import type { Proposal, Stable } from '../model/state';

const values = ['x', 'y', 'z', '0', '9', '10', 'tea'];

export function promises(draw: Draw, size: number): Case {
  const proposal = proposals(draw, size);
  const { ballot } = proposal();
  const { promised, accepted } = acceptor(draw, proposal);
  return [{ ballot, promised, accepted }, ballot > promised];
}

export function onAccept(draw: Draw, size: number): Case {
  const proposal = proposals(draw, size);
  const { ballot, value } = proposal();
  const { promised, accepted } = acceptor(draw, proposal);
  return [
    { ballot, value, promised, accepted },
    { accept: ballot >= promised, promised: Math.max(ballot, promised) },
  ];
}

/**
 * Each ballot was free to take any value, if its promises came from its own voter and from the acceptors that do not report.
 * In an even cluster, that takes one more acceptor without a vote.
 */
export function pickValue(draw: Draw, size: number): Case {
  const acceptors = clusterSize(draw, size);
  const votes = Array.from({ length: draw(0, Math.ceil(acceptors / 2)) }, proposals(draw, size));
  const reports = shuffled(
    draw,
    Array.from({ length: majorityOf(acceptors) }, (_, i) => votes[i] ?? null),
  );
  const own = oneOf(draw, values);
  return [{ own, reports, acceptors }, votes.toSorted((a, b) => b.ballot - a.ballot)[0]?.value ?? own];
}

/** Gives proposals of one run, in which a ballot has only one value. */
function proposals(draw: Draw, size: number): () => Proposal {
  const nextBallot = nearbyNumbers(draw, size);
  const proposed = new Map<number, string>();
  return () => {
    const ballot = nextBallot();
    const value = proposed.get(ballot) ?? oneOf(draw, values);
    proposed.set(ballot, value);
    return { ballot, value };
  };
}

/** Its promise is never below its vote. */
function acceptor(draw: Draw, proposal: () => Proposal): Pick<Stable, 'promised' | 'accepted'> {
  const accepted = oneOf(draw, [null, proposal()]);
  return { promised: Math.max(accepted?.ballot ?? 0, draw(0, 3) === 0 ? 0 : proposal().ballot), accepted };
}
