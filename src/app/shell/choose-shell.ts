import { preferredLanguage } from '../../engine/i18n/languages';
import { memoryOver, rememberedLanguage, rememberedTheme, viewKey } from '../../state/page/memory';
import { themeSeen } from '../theme-seen';
import { isRunExpected } from '../visit/expected';
import { isTooOld } from './is-too-old';
import { showNotLoaded } from './not-loaded';

// The browser runs this before it shows anything. If the page will open the first scenario, its static picture shows
// until then.
const memory = memoryOver(() => window.localStorage);
const root = document.documentElement;
const language = rememberedLanguage(memory) ?? preferredLanguage(navigator.languages);
const query = new URLSearchParams(window.location.search);

const isElsewhere = ['embed', 'notes'].some((key) => query.has(key)) || memory.read('workbench') === 'on';
// The picture has the view of a first visit, and another one would move the stage.
const hasOwnView = Boolean(memory.read(viewKey));

if (window.location.protocol === 'file:') showNotLoaded(document, 'as-file');
else if (isTooOld(window)) showNotLoaded(document, 'too-old');
else if (!isElsewhere && !hasOwnView && !isRunExpected(window.location, memory)) {
  root.lang = language;
  root.dataset.theme = themeSeen(rememberedTheme(memory), window);
  root.dataset.shell = language;
  // The picture cannot react to a click, but the page can repeat it.
  window.onclick = ({ clientX, clientY }) => {
    root.dataset.click = `${clientX} ${clientY}`;
  };
}

const giveUp = ({ target }: Event): void => {
  if (target instanceof HTMLScriptElement) showNotLoaded(document);
};
window.addEventListener('error', giveUp, true);
