import type { CSSProperties, JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { ProcessId } from '../../engine/kernel/ids';
import { nameIn, processOf } from '../../engine/kernel/world';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../state/player/use-player';
import { describeCard } from './describe-card';
import { useCardButton } from './use-card-button';

interface ProcessButtonProps {
  readonly id: ProcessId;
  readonly style?: CSSProperties;
  readonly children?: string;
}

/** Stands for the card of a process where a view has replaced the stage. */
export function ProcessButton({ id, ...rest }: ProcessButtonProps): JSX.Element | null {
  const t = useWords();
  const buttonOf = useCardButton();
  const world = useThrottledPlayer(worldAtPlayhead);
  const story = usePlayer(({ entry }) => entry.story);
  const process = processOf(world, id);
  if (process === undefined) return null;
  const place = story.place(process, world);
  const name = nameIn(world, id);
  const button = { ...buttonOf(id), 'aria-label': describeCard(name, place, t) };
  return <div {...button} {...rest} data-process={name} data-life={place.life} />;
}
