import { createTranslator } from '../../src/engine/i18n/translator';
import { at, toArray } from '../../src/engine/kernel/vector';
import { secondsToRead } from '../../src/engine/narration/reading-time';
import { currentTrace } from '../../src/engine/runs/selectors';
import { secondAt } from '../../src/engine/story/reading';
import type { PlayerState } from '../../src/state/player/contract';
import { narrationOf } from '../../src/state/player/story/narration-of';

/** The sentences that go before there was time to read them, and the acts of the user that playing leaves out. */
export function hastySentences(state: PlayerState): readonly string[] {
  const { keys, reading } = narrationOf(state).quick();
  const t = createTranslator(state.language);
  const brief = keys
    .slice(0, -1)
    .filter((key, i) => secondAt(reading, keys[i + 1].at) - secondAt(reading, key.at) < secondsToRead(key, t) - 1e-6);
  const acts = keys
    .flatMap(({ covered }) => covered)
    .filter(({ step }) => at(currentTrace(state).steps, step).occurrence.type === 'act');
  return [...brief, ...acts].map(({ step, claim }) => `step ${step}: no time for: ${t(claim.says)}`);
}

export interface FlightTime {
  readonly seconds: number;
  /** Whether it can change the vote on a card. */
  readonly isBallot: boolean;
}

/** For how many seconds each message with news flies, unless something has held it up beyond the longest latency. */
export function flightTimes(state: PlayerState): readonly FlightTime[] {
  const { telling, reading, changes } = narrationOf(state).quick();
  const [, longest] = currentTrace(state).setup.timing.latency;
  return toArray(telling.flights)
    .filter(({ tokens, sentAt, at }) => tokens.length > 0 && at - sentAt <= longest)
    .map(({ sentAt, at, tokens }) => ({
      seconds: secondAt(reading, at) - secondAt(reading, sentAt),
      isBallot: changes.length > 0 && tokens[0].form === 'vote',
    }));
}
