import { type JSX, useState } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import { useWords } from '../../../engine/i18n/use-words';
import { nameIn } from '../../../engine/kernel/world';
import { currentTrace, worldOf } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { facesIn } from '../../../engine/story/faces-in';
import { durationText } from '../../../engine/text/duration-text';
import type { PlayerState } from '../../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { LiveText } from '../../../ui/controls/live-text';
import { describeCard } from '../../../ui/stage/describe-card';
import { describeCuts } from '../../../ui/stage/describe-cuts';

/** Speaks what changes on the stage when the user steps through the past of a question. The run's sentences could give the answer away. */
export function SpokenPast({ isLast }: { readonly isLast: boolean }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const step = usePlayer((state) => (state.isPlaying ? null : state.step));
  const [spoken, speak] = useState({ player, step, text: '' });
  if (spoken.player !== player) speak({ player, step, text: '' });
  else if (step !== null && step !== spoken.step) {
    const state = player.getState();
    const before = describeStage(state, spoken.step ?? step, t);
    const changed = describeStage(state, step, t).filter((part) => part !== '' && !before.includes(part));
    const when = t('study.moment', { isLast, time: durationText(instantOf(currentTrace(state), step)) });
    speak({ player, step, text: `${when} ${changed.join('; ')}` });
  }
  return <LiveText text={spoken.text} />;
}

function describeStage(state: PlayerState, step: PlayerState['step'], t: Translate): readonly string[] {
  const [{ story }, trace] = [state.entry, currentTrace(state)];
  const world = worldOf(trace, step);
  const faces = facesIn(world, story, trace);
  const cards = world.processes.map((each, i) =>
    describeCard(nameIn(world, each.id), story.place(each, world), t, faces[i]),
  );
  return [...cards, describeCuts(world, t)];
}
