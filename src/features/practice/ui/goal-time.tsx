import type { JSX } from 'react';
import { Frame } from '../../../ui/layout/frame';
import { useMeasures } from '../../../ui/layout/measures';
import { usePictureRoom } from '../../../ui/layout/picture-room';
import { useLayoutOf } from '../../../ui/layout/use-layout';
import { StoryTime } from '../../../ui/views/time/story-time';
import { PlayButtons } from '../../../ui/views/time/time-buttons';

/**
 * The time line and the play buttons of a goal, and of a question in a tiny window. On a phone, they follow the texts, in a frame
 * of their own.
 */
export function GoalTime(): JSX.Element {
  const page = useMeasures(false);
  const room = usePictureRoom();
  const width = page.width - (room?.place === 'beside' ? room.width : 0);
  const layout = useLayoutOf({ box: { width }, kind: 'phone', parts: { view: { name: 'time' } } });
  return (
    <div className="study-time">
      <PlayButtons />
      {room === null ? (
        <StoryTime />
      ) : (
        <Frame layout={layout} isInFlow>
          <StoryTime />
        </Frame>
      )}
    </div>
  );
}
