import type { Dialect } from '../../../engine/contract/dialect';
import { isFirstStart } from '../../../engine/contract/is-first-start';
import type { Past, Story } from '../../../engine/contract/story';
import type { Timeouts } from '../../../engine/contract/timeouts';
import { isShipped } from '../../../engine/kernel/code';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { hasCutLink, type World } from '../../../engine/kernel/world';
import { copyClaims } from './copies';
import { withOnlyProved } from './only-proved';
import { resentClaims } from './resent';
import { withRestored } from './restored';
import { type Wait, waitSentences } from './wait';

/** What only a protocol knows about the effects of faults. */
export interface Faults<P extends ProtocolTypes> {
  /** Who is stuck. It can assume that all rules hold. */
  waitIn(world: World<P>): Wait | null;
  readonly timeouts: Timeouts<P>;
  /** The kinds of claims that say who is stuck, but not for whom. */
  readonly explains?: readonly string[];
  /** The kinds of claims that stay as they are, because they say both or explain an error. Also the surprises that no wait replaces. */
  readonly keeps?: readonly string[];
  /** The messages that a process repeats until they arrive, if no claim tells that. */
  readonly repeats?: readonly P['message']['type'][];
  /** The messages that ask for one of those. What follows is an answer, even if its sender would never repeat it. */
  readonly questions?: readonly P['message']['type'][];
}

/** The story of a protocol as the engine gets it. */
export const withFaults = <P extends ProtocolTypes>(
  story: Story<P>,
  dialect: Pick<Dialect<P>, 'isSettled'>,
  faults: Faults<P>,
): Story<P> => withOnlyProved(withSharedClaims(story, dialect, faults));

/** Adds what every protocol tells in the same words: who waits for whom, several repairs at once, a repeated message, and a duplicate. */
const withSharedClaims = <P extends ProtocolTypes>(
  story: Story<P>,
  { isSettled }: Pick<Dialect<P>, 'isSettled'>,
  { waitIn, timeouts, explains = [], keeps = [], repeats = [], questions = [] }: Faults<P>,
): Story<P> => ({
  ...story,
  timeouts,
  claims: (past) => [
    ...withRestored(past, story.claims(past)),
    ...resentClaims(past, story, { repeats, questions }),
    ...copyClaims(past, story),
  ],
  waiting(past) {
    const { world } = past.head;
    const wait = isShipped(past.setup) && (hasFault(world) || isShortAtStart(past, story)) ? waitIn(world) : null;
    if (wait === null || wait.who.length === 0 || wait.awaited.length === 0) return null;
    // Only the protocol's own reason can say what such a quorum is, for example a row of a grid.
    const isUncounted = wait.wants === 'quorum' && wait.quorum === undefined;
    return {
      ...waitSentences(world, wait),
      who: wait.who,
      explains: isUncounted ? [] : explains,
      keeps,
      isAtRest: () => isSettled(past),
    };
  },
});

const hasFault = <P extends ProtocolTypes>(world: World<P>): boolean =>
  world.processes.some(({ status, incarnation }) => status !== 'up' && incarnation > 0) || hasCutLink(world);

/** A process of a typed start that stays down has data, so it is missing like one that has crashed. */
const isShortAtStart = <P extends ProtocolTypes>(past: Past<P>, story: Story<P>): boolean =>
  past.setup.start === 'none' &&
  past.steps.length > 0 &&
  !isFirstStart(past, past.steps.length - 1) &&
  past.head.world.processes.some(({ incarnation }) => incarnation === 0) &&
  story.hasTypedDisks?.(past.head.world) === true;
