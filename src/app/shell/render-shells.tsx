import { renderToStaticMarkup } from 'react-dom/server';
import { type LanguageTag, languages } from '../../engine/i18n/languages';
import { loadFirstTexts } from '../../engine/i18n/load-texts';
import type { Registry } from '../../engine/runs/registry';
import { createPage } from '../../state/page/create-page';
import { createPlayer } from '../../state/player/create-player';
import { beginStory } from '../../state/player/story/beginning';
import { lowLaptopWindow, usualPhoneWindow } from '../../ui/layout/designs';
import { LikelyViewport, type Viewport } from '../../ui/layout/measures';
import { App } from '../app';
import { firstRegistry } from '../first-registry';

const viewports: Readonly<Record<string, Viewport>> = {
  narrow: usualPhoneWindow,
  low: lowLaptopWindow,
  wide: { width: 1440, height: 900 },
};

const still = {
  requestFrame: () => 0,
  cancelFrame: () => undefined,
  isHidden: () => false,
  isCovered: () => false,
  onVisibilityChange: () => () => undefined,
};

/** The markup of the page at the start of the first scenario, for each language and kind of screen. */
export async function renderShells(): Promise<string> {
  const registry = firstRegistry();
  await Promise.all(languages.map(loadFirstTexts));
  const shells = languages.flatMap((language) =>
    Object.keys(viewports).map((width) => shell(registry, language, width)),
  );
  return shells.join('');
}

function shell(registry: Registry, language: LanguageTag, width: string): string {
  const player = createPlayer(registry, still, { language, isWorkbench: false });
  beginStory(player);
  return renderToStaticMarkup(
    <div className={`shell shell-${width}`} lang={language} hidden inert aria-hidden="true">
      <LikelyViewport value={viewports[width] ?? { width: 1440, height: 900 }}>
        <App page={createPage(player)} />
      </LikelyViewport>
    </div>,
  );
}
