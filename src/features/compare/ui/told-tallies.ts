import type { Tally } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import { actorOf, arrivalIn, worldAt } from '../../../engine/kernel/run';
import { at } from '../../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import type { PlayerState } from '../../../state/player/contract';
import { currentScene, sceneAt, stopOf, toldRun } from '../../../state/player/story/told-run';

/** In a counterexample, rivals count at the same time. These are the tallies that the current sentence is about. */
export function toldTallies(state: PlayerState): readonly Tally[] {
  const [trace, { story }] = [currentTrace(state), state.entry];
  const all = story.tallies(worldAtPlayhead(state));
  const told = at(trace.steps, currentScene(state)?.step ?? -1);
  const process = told && actorOf(told);
  if (told === undefined || process == null) return all;
  // At a crash, any other box of that process would be taken for its last answer.
  if (told.occurrence.type === 'act' && told.occurrence.act.type === 'crash')
    return all.filter(({ quorums }) =>
      quorums.some(({ have }) => have.some(({ id, coming }) => coming && id === process)),
    );
  const from = arrivalIn(told)?.from ?? process;
  const isFresh = (at(trace.steps, state.step)?.at ?? 0) <= (stopOf(state, sceneAt(toldRun(state), state.step)) ?? 0);
  // The last answer ends a tally, in the very step in which the reader needs it.
  const ended = (isFresh && told.occurrence.type === 'event' ? story.tallies(worldAt(trace, told.index - 1)) : [])
    .filter((tally) => tally.by === process && !all.some((each) => keyOf(each) === keyOf(tally)))
    .flatMap((tally) => filledBy(from, tally) ?? []);
  const ofEach = [process, from].map((id) => all.filter(({ by }) => by === id));
  // A disk write can add to the count of anybody.
  const isOpen = told.occurrence.type !== 'event' || told.occurrence.event.kind === 'synced';
  const others = isOpen ? all : all.filter(({ by }) => by === 'nobody');
  // A candidate can vote for its rival, so its own tally would not show that vote.
  const isForRival = ({ by, slot, quorums }: Tally): boolean =>
    by !== process &&
    slot === null &&
    quorums.some(({ have }) => have.some(({ id, coming }) => coming && id === process));
  const joint = ofEach[0]?.length ? all.filter((tally) => tally.by === 'nobody' || isForRival(tally)) : [];
  return [ended, joint, ...ofEach].find(({ length }) => length > 0) ?? others;
}

const keyOf = ({ of, by, slot }: Tally): string => JSON.stringify([of, by, slot]);

/** The tally after the answer of this process has arrived. Null unless that was the last one that it needed. */
function filledBy(sender: ProcessId, tally: Tally): Tally | null {
  const quorums = tally.quorums.map((quorum) => ({
    ...quorum,
    have: quorum.have.map(({ id, coming }) => ({ id, coming: coming && id !== sender })),
  }));
  return areFull(quorums) && !areFull(tally.quorums) ? { ...tally, quorums, enough: true, note: null } : null;
}

const areFull = (quorums: Tally['quorums']): boolean =>
  quorums.every(({ have, need }) => have.filter(({ coming }) => !coming).length >= need);
