import type { StorySentence, Waiting, WhatIf } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, positionOf, processOf, type World } from '../../../engine/kernel/world';
import { unusual } from '../key-sentences';
import { majority } from '../quorum';
import { about, claim, general, generalFact, news } from '../story';
import { nameList } from './name-list';

export interface Wait {
  readonly who: readonly ProcessId[];
  /** None of them is in reach. */
  readonly awaited: readonly ProcessId[];
  /** How many of them must answer. Null if that depends on which ones do. */
  readonly missing: number | null;
  readonly wants: 'answer' | 'ack' | 'outcome' | 'quorum';
  /** The size of the quorum, if one number says it. */
  readonly quorum?: { readonly need: number; readonly of: number };
  /** They replace the common sentences, for example if what waits is not a process. */
  readonly sentences?: Readonly<Record<'says' | 'because' | 'reason', StorySentence>>;
  /** It replaces only the line below the headline, and also gets the values of the common sentences. */
  readonly because?: StorySentence | undefined;
}

export function waitSentences<P extends ProtocolTypes>(world: World<P>, wait: Wait): Pick<Waiting, 'claim' | 'reason'> {
  const { who, awaited, missing, wants, quorum, sentences, because } = wait;
  const causes = new Set(awaited.map((id) => processOf(world, id)?.status));
  const values = {
    ...nameList(world, 'who', who, 2),
    ...nameList(world, 'whom', awaited, 4),
    share: missing === awaited.length || awaited.length === 1 ? 'all' : missing === null ? 'some' : 'count',
    missing,
    cause: causes.size > 1 ? 'mixed' : causes.has('up') ? 'cut' : causes.has('paused') ? 'paused' : 'down',
    wants: quorum === undefined ? wants : 'count',
    ...quorum,
    isMajority: quorum !== undefined && quorum.need === majority(quorum.of),
  };
  return {
    claim: claim('waiting', sentences?.says ?? general('story.waits', values), news, {
      actor: who.length === 1 ? (who[0] ?? null) : null,
      because: because
        ? { ...because, values: { ...values, ...because.values } }
        : (sentences?.because ?? generalFact('story.waits.because', values)),
      about: about(...who, ...awaited),
      next: causes.has('up') ? ifHeals : ifReturns(world, awaited),
    }),
    reason: unusual(sentences?.reason ?? generalFact('story.waits.reason', values)),
  };
}

export const ifHeals: WhatIf = { asks: { id: 'story.ask.heals', values: {} }, commands: ['heal'] };

/** Starts or resumes the first of these processes. Null if there is none. */
export function ifReturns<P extends ProtocolTypes>(world: World<P>, awaited: readonly ProcessId[]): WhatIf | null {
  const [id] = awaited;
  if (id === undefined) return null;
  const [name, verb] = [nameIn(world, id), processOf(world, id)?.status === 'paused' ? 'resume' : 'start'];
  return { asks: { id: 'story.ask.starts', values: { name } }, commands: [`${verb} ${name}`] };
}

/** Whether both processes are up, and messages pass in both directions. */
export function isInReach<P extends ProtocolTypes>(world: World<P>, a: ProcessId, b: ProcessId): boolean {
  const [i, j] = [positionOf(world, a), positionOf(world, b)];
  if (world.processes[i]?.status !== 'up' || world.processes[j]?.status !== 'up') return false;
  return i === j || !(world.links[i]?.[j]?.cut || world.links[j]?.[i]?.cut);
}

/** The wait of a process that reaches no quorum. `need` is null if quorums are not a matter of counting. */
export function quorumWait<P extends ProtocolTypes>(
  world: World<P>,
  id: ProcessId,
  voters: readonly ProcessId[],
  need: number | null,
): Wait {
  const awaited = voters.filter((voter) => !isInReach(world, id, voter));
  const wait: Wait = { who: [id], awaited, missing: null, wants: 'quorum' };
  const of = voters.length;
  return need === null ? wait : { ...wait, missing: need - (of - awaited.length), quorum: { need, of } };
}

/** The wait that misses the fewest processes, with everybody who waits for the same ones. */
export function commonWait(waits: readonly Wait[]): Wait | null {
  const [first] = waits.toSorted((a, b) => a.awaited.length - b.awaited.length);
  if (first === undefined) return null;
  const alike = waits.filter(
    ({ awaited, missing }) => missing === first.missing && awaited.join() === first.awaited.join(),
  );
  return { ...first, who: alike.flatMap(({ who }) => who) };
}
