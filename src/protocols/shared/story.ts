import type { Portrait, Subject } from '../../engine/contract/describe';
import {
  type Cell,
  type Claim,
  type LogRow,
  lifeOf,
  type Place,
  type Story,
  type StorySentence,
  type Token,
  type WhatIf,
} from '../../engine/contract/story';
import { cacheByInputs } from '../../engine/kernel/cache-by-inputs';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../engine/kernel/protocol';
import { actorOf } from '../../engine/kernel/run';
import { last } from '../../engine/kernel/vector';
import { isRunning, nameIn, type Process, processOf, type World } from '../../engine/kernel/world';
import { proved } from './proved';

/** All ordinary claims have the same weight, so the page says the newest. A broken property is heavier. */
export const news = 3;
export const alarm = 10;

export const about = (...ids: readonly ProcessId[]): readonly Subject[] => ids.map((id) => ({ type: 'process', id }));

/** A claim with the usual defaults. */
export const claim = <Kind extends string>(
  kind: Kind,
  says: StorySentence,
  weight: number,
  more: Partial<Omit<Claim, 'kind' | 'says' | 'weight'>> = {},
): Claim<Kind> => ({
  actor: null,
  because: null,
  chapter: null,
  tone: 'plain',
  about: [],
  next: null,
  contest: null,
  isKey: false,
  terms: [],
  ...more,
  kind,
  says,
  weight,
});

/** A sentence that every protocol would say. */
export const general = (id: string, values: Facts): StorySentence => ({ id, values, isGeneral: true });

/** One that also stays true after a broken assumption. */
export const generalFact = (id: string, values: Facts): StorySentence => proved(general(id, values));

/** Gives the tokens of a message its name. A token that has a name keeps it. */
export const named = (name: string, tokens: readonly Token[]): readonly Token[] =>
  tokens.map((token) => ({ name, ...token }));

/** The vote Yes or No. */
export const voteToken = (isYes: boolean): Token => ({
  form: isYes ? 'vote' : 'veto',
  label: isYes ? 'Yes' : 'No',
  era: 'vacant',
  final: false,
  wave: '',
});

/** What if this process died now? Null if it is down already. */
export function ifDies<P extends ProtocolTypes>(world: World<P>, id: ProcessId): WhatIf | null {
  const name = nameIn(world, id);
  return isRunning(processOf(world, id))
    ? { asks: { id: 'story.ask.dies', values: { name } }, commands: [`crash ${name}`] }
    : null;
}

/** The place of a process that has neither an epoch nor a log. */
export const plainPlace: Place = {
  ...{ role: 'plain', era: 'none', group: '', life: 'up', called: null, stance: [], kept: [] },
  ...{ cells: [] as readonly Cell[], earlier: 0 },
};

/**
 * Caches the last place of each process, because a place must stay the same object while nothing changes. Its inputs are
 * everything that the place depends on besides the process.
 */
export const placeCache = <P extends ProtocolTypes>() => cacheByInputs<Process<P>, Place>();

/** Keeps the row of a log while its other inputs stay the same. Otherwise each heartbeat would read the whole log again. */
export const cachedRow = cacheByInputs<object, LogRow>();

/** The processes whose logs a caller reads. */
export const allOrOnly = <P extends ProtocolTypes>({ processes }: World<P>, only?: ProcessId): readonly Process<P>[] =>
  only === undefined ? processes : processes.filter(({ id }) => id === only);

/** Tells each step of a small protocol with its first sentence. */
export function plainStory<P extends ProtocolTypes>({ narrate, process: figureOf }: Portrait<P>): Story<P> {
  return {
    claims(past) {
      const step = last(past.steps);
      if (step === undefined) return [];
      const [says] = narrate(past, step);
      const actor = actorOf(step);
      return says === undefined
        ? []
        : [claim('step', says, news, { actor, about: actor === null ? [] : about(actor) })];
    },
    place: (process, world) => ({
      ...plainPlace,
      life: lifeOf(process),
      stance: [{ id: 'story.plain', values: { text: figureOf(process, world).state } }],
    }),
    tokens: ({ type }) => [{ form: 'notice', label: type, era: 'none', final: false, wave: type }],
    tallies: () => [],
    period: (world) => ({
      id: 'story.plain',
      values: { text: world.processes.map(({ id }) => nameIn(world, id)).join(', ') },
    }),
    write: () => null,
  };
}
