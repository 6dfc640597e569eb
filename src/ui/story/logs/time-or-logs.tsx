import type { CSSProperties, JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { usePlayer } from '../../../state/player/use-player';
import { late } from '../../late/late';
import { type SharedTime, StoryTime } from '../time/story-time';
import { useTimeLayout } from '../time/use-lanes';
import { useStoryMeasures } from '../use-story';
import { hasLogs } from './has-logs';
import { showLogs, useAreLogsShown } from './shown-logs';
import './time-or-logs.css';

const LogsBand = late(async () => (await import('./logs-band')).LogsBand);

/** The time line, or the logs in its place, and the switch between them. */
export function TimeOrLogs({ shared }: { readonly shared?: SharedTime | undefined }): JSX.Element {
  const t = useWords();
  const measures = useStoryMeasures();
  const layout = useTimeLayout(measures);
  const areShown = useAreLogsShown();
  if (!usePlayer(({ entry }) => hasLogs(entry))) return <StoryTime shared={shared} />;
  const time = <StoryTime shared={shared} firstLabel={layout.left} />;
  const button = (isLogs: boolean, more: object): JSX.Element => (
    <button type="button" aria-keyshortcuts="g" onClick={() => showLogs(isLogs)} {...more}>
      {t(isLogs ? 'story.time.logs' : 'story.time.time')}
    </button>
  );
  const corner = {
    '--top': layout.top,
    '--head': measures.time.head,
    '--left': measures.margin,
    '--size': layout.type.duration,
  } as CSSProperties;
  return (
    <>
      {areShown ? <LogsBand {...{ layout, shared }}>{time}</LogsBand> : time}
      {/* Only a laptop has room for both words. Elsewhere, a button above the names leads to the other picture. */}
      {measures.kind === 'laptop' ? (
        <div className="time-or-logs">
          {button(true, { 'aria-pressed': areShown })}
          {button(false, { 'aria-pressed': !areShown })}
        </div>
      ) : (
        button(!areShown, { className: 'time-or-logs-corner', style: corner })
      )}
    </>
  );
}
