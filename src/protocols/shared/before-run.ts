// A run can start from disks that a user has typed. Nothing is known about the time before it, except what those disks prove.
import type { ProcessId } from '../../engine/kernel/ids';
import { oncePer } from '../../engine/kernel/once-per';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { ProcessSetup, Setup } from '../../engine/kernel/world';

/** How to read the disks of a protocol. An era is a term, an epoch or a ballot. */
export interface DiskReader<P extends ProtocolTypes> {
  /** The newest era that the disk has heard of. 0 if it is empty. */
  knownEra(disk: P['stable']): number;
  /** The newest era that has left something on the disk for which it first needed a quorum, such as an entry. */
  wonEra(disk: P['stable']): number;
  /** Whether these processes are enough to begin an era. */
  isQuorum(setup: Setup<P>, ids: readonly ProcessId[]): boolean;
}

export interface BeforeRun<P extends ProtocolTypes> {
  /** All disks are empty. */
  readonly isBlank: boolean;
  /** Only later eras have begun in the run. This one and all before it may have had a leader, even if no disk shows that. */
  readonly newestEra: number;
  /** The newest era that was certainly won, and a process whose disk proves it. */
  readonly won: { readonly era: number; readonly witness: ProcessSetup<P> } | null;
  idsWith(fits: (disk: P['stable']) => boolean): readonly ProcessId[];
  /** Whether a quorum has heard of an era. If it has not, and the era was won, some disks are empty or older copies. */
  isKnown(era: number): boolean;
}

/** Makes the function with which the story of a protocol asks what lies before a run. */
export const beforeRunWith = <P extends ProtocolTypes>({
  knownEra,
  wonEra,
  isQuorum,
}: DiskReader<P>): ((setup: Setup<P>) => BeforeRun<P>) =>
  oncePer((setup: Setup<P>): BeforeRun<P> => {
    const { processes } = setup;
    const idsWith: BeforeRun<P>['idsWith'] = (fits) => processes.flatMap(({ id, stable }) => (fits(stable) ? id : []));
    const newestEra = Math.max(0, ...processes.map(({ stable }) => knownEra(stable)));
    const era = Math.max(0, ...processes.map(({ stable }) => wonEra(stable)));
    const witness = era === 0 ? undefined : processes.find(({ stable }) => wonEra(stable) === era);
    return {
      isBlank: newestEra === 0,
      newestEra,
      won: witness === undefined ? null : { era, witness },
      idsWith,
      isKnown: (asked) =>
        isQuorum(
          setup,
          idsWith((disk) => knownEra(disk) >= asked),
        ),
    };
  });
