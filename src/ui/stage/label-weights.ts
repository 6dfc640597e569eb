import { at, lowerBound, slice } from '../../engine/kernel/vector';
import { voteIn } from '../../engine/story/changed-votes';
import type { Flight, Telling } from '../../engine/story/telling';
import type { Candidate } from './labels';

interface Weighed extends Pick<Candidate, 'weight' | 'text' | 'isNews'> {
  readonly flight: Flight;
}

/** Each reason for a label outweighs all that follow it. */
const weights = {
  term: 256,
  named: 128,
  atRest: 64,
  decides: 32,
  bothEnds: 16,
  switches: 8,
  sender: 4,
  changes: 2,
  final: 1,
};

/** In a larger burst, the neighbours of a message that a sentence singles out are only a crowd. */
const smallBurst = 20;

/** Returns a function that weighs the messages of a burst, and leaves out those that stay dots even where there is room. */
export function weighing(
  telling: Telling,
  isAtRest: (flight: Flight) => boolean,
  terms: readonly string[],
): (burst: readonly Flight[]) => readonly Weighed[] {
  const subjects = [...slice(telling.scenes)].map(({ claim }) =>
    claim.about.flatMap((subject) => (subject.type === 'message' ? subject.id : [])),
  );
  const named = new Set(subjects.flat());
  const singled = new Set(subjects.filter(({ length }) => length === 1).flat());
  return (burst) => {
    // Beside a late message, one that changes nothing can be the point, such as a request that is refused.
    const keepsIdle = burst.length <= smallBurst && burst.some(({ id }) => singled.has(id));
    return burst.flatMap((flight) => {
      const { id, tokens, changed } = flight;
      // An election has too many votes to label those that change nothing. A No is always news.
      const isIdle = tokens[0]?.form === 'vote' && !changed;
      const vote = voteWon(telling, flight);
      const ends = isIdle ? 0 : endsSpokenOf(telling, flight);
      const weight =
        weights.term * Number(terms.includes(tokens[0]?.name ?? '')) +
        weights.named * Number(named.has(id)) +
        weights.atRest * Number(isAtRest(flight)) +
        weights.decides * Number(vote === 'last') +
        weights.bothEnds * Number(ends === 2) +
        weights.switches * Number(vote !== null) +
        weights.sender * Number(ends === 1) +
        weights.changes * Number(changed) +
        // At rest, a COMMIT must not take the label of the late proposals before it.
        weights.final * Number(!isIdle && !isAtRest(flight) && tokens[0]?.final);
      if (isIdle && weight === 0 && !keepsIdle) return [];
      const text = tokens.map(({ name, form, label }) => `${name} ${form} ${label}`).join();
      // Each copy of the winning vote changes a card of its own. But a text needs every kind of message more than a copy.
      const isNews = !isAtRest(flight) && (named.has(id) || (vote === 'last' && tokens[0]?.form === 'vote'));
      return { flight, weight, text, isNews };
    });
  };
}

/** Whether a message makes its receiver vote for its candidate, and whether that is the receiver's last vote in the election. */
function voteWon({ lanes }: Telling, { to, at: arrival, tokens, changed }: Flight): 'last' | 'passing' | null {
  const spans = lanes.find(({ id }) => id === to)?.spans;
  if (!changed || spans === undefined) return null;
  const voteAt = (index: number): string | null => {
    const span = at(spans, index);
    return span === undefined ? null : voteIn(span.place);
  };
  let index = lowerBound(spans, (span) => span.at >= arrival);
  const candidate = tokens[0]?.label;
  if (at(spans, index)?.at !== arrival || voteAt(index) !== candidate || voteAt(index - 1) === candidate) return null;
  while (voteAt(index) === candidate) index++;
  return voteAt(index) === null ? 'last' : 'passing';
}

/** 1 if the sentence at the start of a message is mainly about its sender, and 2 if it is also about its receiver. */
function endsSpokenOf({ scenes }: Telling, { from, to, sentAt }: Flight): 0 | 1 | 2 {
  const { about = [] } = at(scenes, lowerBound(scenes, (scene) => scene.at > sentAt) - 1)?.claim ?? {};
  const [first, ...others] = about.map((subject) => subject.type === 'process' && subject.id);
  return first !== from ? 0 : others.includes(to) ? 2 : 1;
}
