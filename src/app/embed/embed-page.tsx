import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type Embed, type EmbedPanel, wholeAddress } from '../../engine/sharing/embed-query';
import { ShortStory } from '../../features/compare/ui/short-story';
import { CommandLine } from '../../features/workbench/ui/command-box/command-line';
import { usePair } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { Band } from '../../ui/band/band';
import { Speed } from '../../ui/band/speed';
import { useBandMeasures } from '../../ui/band/use-band';
import { useMeasures } from '../../ui/layout/measures';
import { StoryPart } from '../../ui/story-part';
import { PlayButtons } from '../../ui/views/time/time-buttons';
import { Answer, EventList, Inspector, PairPage } from '../late-parts';
import './embed.css';

/** The part of the page that another page embeds. The story fills the frame, and everything else is below it. */
export function EmbedPage({ embed: { panels } }: { readonly embed: Embed }): JSX.Element {
  const t = useWords();
  const title = usePlayer((state) => state.title);
  const isPair = usePair((pair) => pair !== null);
  const has = (panel: EmbedPanel): boolean => panels.includes(panel);
  return (
    <div className="embed" data-testid="embed">
      <main aria-label={title}>
        {isPair ? <PairPage answer={Answer} embeddedBar={bar} /> : <EmbeddedStory has={has} />}
        {has('inspector') ? <Inspector /> : null}
        {has('events') ? <EventList /> : null}
        {has('commands') ? <CommandLine /> : null}
      </main>
      <footer className="embed-bar">
        {has('tape') ? <PlayButtons /> : null}
        {has('tape') ? <Speed /> : null}
        <a href={wholeAddress(window.location)} target="_blank" rel="noopener noreferrer">
          {t('app.embed.whole')}
        </a>
      </footer>
    </div>
  );
}

/** The height of the bar, in pixels. Also in embed.css. */
const bar = 40;

/** The texts are as large as on a projector, because a frame is small. */
function EmbeddedStory({ has }: { readonly has: (panel: EmbedPanel) => boolean }): JSX.Element | null {
  const page = useMeasures(true, (height) => height - bar);
  const hasLanes = has('tape') || has('diagram');
  const measures = useBandMeasures(page, hasLanes);
  if (has('stage'))
    return (
      <StoryPart measures={measures} answer={Answer}>
        <Band measures={measures} hasTabs={hasLanes} />
      </StoryPart>
    );
  if (!hasLanes && !has('guide')) return null;
  return (
    <div className="story" data-kind={measures.kind}>
      <ShortStory page={page} height={300} />
    </div>
  );
}
