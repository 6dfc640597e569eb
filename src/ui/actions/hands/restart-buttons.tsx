import type { CSSProperties, JSX } from 'react';
import { type Face, isDown, type Place } from '../../../engine/contract/story';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProcessId } from '../../../engine/kernel/ids';
import { nameIn } from '../../../engine/kernel/world';
import { facesIn, shownLife } from '../../../engine/story/faces-in';
import { usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { returnsFocus } from '../../controls/return-focus';
import type { Stage } from '../../stage/place-cause';
import { restartBox } from './restart-box';

/** A button on each dead card. It lies over the card, because the card is a button itself. */
export function RestartButtons({ world, row, places, sizes, story, trace }: Stage): JSX.Element | null {
  const t = useWords();
  const player = usePlayerStore();
  if (!places.some(isDown)) return null;
  const faces = facesIn(world, story, trace);
  const restart = (process: ProcessId): void => {
    const { isWorkbench, select, act } = player.getState();
    // The verbs of a chosen card would stop the run.
    if (!isWorkbench) select(null);
    act({ type: 'start', process });
  };
  return (
    <div className="hands">
      {row.boxes.map((box, i) => {
        const [place, face] = [places[i] as Place, faces[i] as Face];
        const at = shownLife(place) === 'down' ? restartBox({ box, row, sizes, place, face }, t) : null;
        if (at === null) return null;
        const name = t('hands.restart', { name: nameIn(world, box.id) });
        const style = { '--x': at.x, '--y': at.y, '--w': at.width, '--h': at.height, '--font': at.font };
        return (
          <Button
            key={box.id}
            ref={returnsFocus}
            className="restart"
            style={style as CSSProperties}
            aria-label={name}
            title={at.hasLabel ? undefined : name}
            onClick={() => restart(box.id)}
          >
            {at.hasLabel ? (
              t('story.verb.restart')
            ) : (
              <svg viewBox="0 0 24 24" aria-hidden="true">
                <path d={roundArrow} />
              </svg>
            )}
          </Button>
        );
      })}
    </div>
  );
}

const roundArrow = 'M19 13a7 7 0 1 1-2.5-6.4L19 9M19 4v5h-5';
