import type { JSX } from 'react';
import type { Tally } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { playsQuickly } from '../../state/player/story/pace';
import { usePlayer } from '../../state/player/use-player';
import { type Candidate, openVote } from './open-vote';
import './candidates.css';

/** How many candidates fit into the line of a phone: with a box for each vote, or with a number. */
const most = { withBoxes: 5, withNumbers: 9, besideRest: 7 };

/** The candidates that replace the tally at the quick pace. An explained run speaks of its own tally. */
export function useCandidates(tally: Tally | null, world: AnyWorld): readonly Candidate[] {
  const story = usePlayer((state) => (playsQuickly(state) ? state.entry.story : null));
  if (story === null) return [];
  const places = world.processes.map((process) => story.place(process, world));
  const names = world.setup.processes.map(({ name }) => name);
  return openVote(places, names, tally);
}

/** Each candidate with its votes. Of too many, it shows the strongest and counts the rest. */
export function Candidates({ candidates }: { readonly candidates: readonly Candidate[] }): JSX.Element {
  const t = useWords();
  const hasBoxes = candidates.length <= most.withBoxes;
  const backed = candidates.filter(({ votes }) => votes > 0);
  const strongest = backed.toSorted((a, b) => a.votes - b.votes).slice(-most.besideRest);
  const shown = candidates.length <= most.withNumbers ? candidates : backed.filter((each) => strongest.includes(each));
  const rest = backed.length - shown.length;
  return (
    <section className="story-tally candidates" data-boxes={hasBoxes || undefined} data-testid="candidates">
      <h2>{t('story.candidates')}</h2>
      {shown.map(({ name, votes }) => (
        <span key={name} role="img" aria-label={t('story.candidates.votes', { name, votes })} data-votes={votes}>
          {name}
          {hasBoxes ? [...Array(votes).keys()].map((vote) => <i key={vote} />) : <b>{votes}</b>}
        </span>
      ))}
      {rest > 0 && <span role="img" aria-label={t('story.candidates.rest', { rest })}>{`+${rest}`}</span>}
    </section>
  );
}
