import { StrictMode, startTransition } from 'react';
import { createRoot } from 'react-dom/client';
import { preferredLanguage } from '../i18n/languages';
import { loadFirstTexts, loadTexts } from '../i18n/load-texts';
import type { PageStore } from '../page/contract';
import { createPage } from '../page/create-page';
import { currentState, followCurrentRun } from '../page/current-run';
import { memoryOver } from '../page/memory';
import { prefersCalm } from '../page/prefers-calm';
import { beginStory } from '../player/beginning';
import { createPlayer } from '../player/create-player';
import type { Registry } from '../runs/registry';
import { currentTrace } from '../runs/selectors';
import { beforeFirst } from '../runs/timeline';
import { tellInParts } from '../story/telling';
import { inParts } from '../views/in-parts';
import { ownKeyboard } from '../views/keys/key-scopes';
import { missingNotice, watchDownloads } from '../views/late/failed-downloads';
import { fetchLateParts } from '../views/late/late';
import { reopenDialog } from '../views/late/reload-page';
import { App } from './app';
import { browserClock } from './browser-clock';
import { leaveToInputMethod } from './input-method';
import { attachKeyboard } from './keyboard';
import { loadedVisit, loadVisit } from './load-visit';
import { firstRegistry } from './registry';
import { followRoot } from './root-element';
import { hasGivenUp, showNotLoaded } from './shell/not-loaded';
import { collectText } from './typed-ahead';
import type { Arrival } from './visit/arrive';
import { isRunExpected } from './visit/expected';
import './theme.css';
import './controls.css';
import './shell/shell.css';
import './cover.css';

const memory = memoryOver(() => window.localStorage);

const root = document.getElementById('root');
if (root === null) throw new Error('the page has no element #root');
// React puts the style sheet of a later part behind those that have a precedence, and otherwise in front of all.
document.querySelector('link[rel=stylesheet]')?.setAttribute('data-precedence', 'first');

// Do not use a top-level await. The bundler could then not put this module into one file with modules that load later.
void open(root, new URLSearchParams(window.location.search)).catch((error: unknown) => {
  showNotLoaded(document);
  reportError(error);
});

/** The address decides what opens: the page, an embedded part of it, or the notes of a presentation. */
async function open(root: HTMLElement, query: URLSearchParams): Promise<void> {
  if (hasGivenUp(document)) return;
  leaveToInputMethod(window);
  ownKeyboard(window);
  const session = query.get('notes');
  if (session !== null) return (await import('./notes/open-notes')).openNotes(root, session);
  if (query.has('embed')) return (await import('./embed/open-embedded')).openEmbedded(root);
  const room = query.get('join');
  if (room !== null) history.replaceState(null, '', `${location.pathname}#join=${room}`);
  return begin(root, firstPage(firstRegistry()));
}

function firstPage(registry: Registry): PageStore {
  const manner = { language: preferredLanguage(navigator.languages), isWorkbench: false };
  const page = createPage(createPlayer(registry, browserClock(window), manner), memory);
  watchDownloads(window, () => currentState(page).tell(missingNotice));
  followRoot(page, window);
  collectText(() => page.getState().where.dialog?.id === 'picker');
  attachKeyboard(document, page);
  return page;
}

async function begin(root: HTMLElement, page: PageStore): Promise<void> {
  const player = page.getState().first;
  // If a language does not load, the page uses the other one instead of staying blank.
  await loadFirstTexts(page.getState().language).catch(async () => {
    const { language, setLanguage } = page.getState();
    await loadFirstTexts('en');
    setLanguage('en');
    memory.write('language', language);
  });
  const arrival = isRunExpected(window.location, memory) ? await visitFirst(page) : 'nothing';
  const isElsewhere = arrival !== 'nothing';
  const { step, isWorkbench } = player.getState();
  if (step === beforeFirst && !isWorkbench) {
    const { entry, ...run } = player.getState();
    await inParts(tellInParts(currentTrace(run), entry.story));
    beginStory(player);
  }
  if (arrival === 'failed') player.getState().tell({ ...missingNotice, id: 'app.late.run' });
  reopenDialog(page);
  // React renders a transition in short parts.
  startTransition(() =>
    createRoot(root).render(
      <StrictMode>
        <App page={page} />
      </StrictMode>,
    ),
  );
  // A run from the address or the last visit opens paused. With reduced motion, the first scenario does too.
  if (!isElsewhere && !prefersCalm()) player.getState().play();
  // Start saving at once. Until then, a reload would lose what the user does.
  void startVisit(page, arrival === 'failed');
  whenIdle(window, () => void fetchLateParts(page));
}

/**
 * Shows the run from the address or from the last visit, before the first picture. Without one, the page opens the first
 * scenario.
 */
async function visitFirst(page: PageStore): Promise<Arrival | 'failed'> {
  try {
    const [{ arrive }] = await Promise.all([loadVisit(), loadTexts(page.getState().language)]);
    return await arrive(page, window.location);
  } catch {
    return 'failed';
  }
}

/** From now on the page saves the run, and can open other links and files. If the first run `hasFailed` to load, a reload tries it again. */
async function startVisit(page: PageStore, hasFailed: boolean): Promise<void> {
  loadVisit().catch(() => undefined);
  // After a failure, each act tries again, because it must be saved.
  const stopTrying = followCurrentRun(page, ({ undoable, tell }, before) => {
    if (undoable !== before.undoable) loadVisit().catch(() => tell(missingNotice));
  });
  const { addOns, arriveAgain, attachFileDrop, followHistory, forgetLink, keepRun, openFile } = await loadedVisit;
  stopTrying();
  followHistory(page, window, addOns);
  keepRun(page, memory, window, { isStandIn: hasFailed, onFirstSave: () => forgetLink(window) });
  attachFileDrop(document, (...files) => void openFile(page, ...files));
  for (const { listen } of addOns) listen(document, page);
  window.addEventListener('hashchange', () => {
    if (window.location.hash.length > 1) void arriveAgain(page, window.location).then(() => forgetLink(window));
  });
}

/** Safari has no `requestIdleCallback`, so it waits for a moment instead. */
function whenIdle(window: Window, callback: () => void): void {
  if ('requestIdleCallback' in window) window.requestIdleCallback(callback);
  else setTimeout(callback, 1000);
}
