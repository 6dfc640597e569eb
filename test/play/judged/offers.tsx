// Finds what the page offers to do to a run, in its source and in the markup of its buttons and menus.
import { readdirSync, readFileSync } from 'node:fs';
import { inFlight } from '../../../src/engine/kernel/intervene';
import { worldAtPlayhead } from '../../../src/engine/runs/selectors';
import { createPage } from '../../../src/state/page/create-page';
import { createBranching } from '../../../src/state/player/acts/branching';
import { buttonsOf } from '../../../src/state/player/acts/buttons';
import { createHistory } from '../../../src/state/player/acts/history';
import { keyActs } from '../../../src/state/player/acts/key-acts';
import { createBreaking } from '../../../src/state/player/playback/breaking';
import { createLooking } from '../../../src/state/player/playback/looking';
import { createScenes } from '../../../src/state/player/playback/scenes';
import { createTransports } from '../../../src/state/player/playback/transport';
import { playerOf, stillClock } from '../../../src/state/player/player-fixture';
import { storeOver } from '../../../src/state/player/player-state';
import { ActButton } from '../../../src/ui/actions/buttons/act-button';
import { ProcessMenu } from '../../../src/ui/actions/menu/process-menu';
import { SkyMenu } from '../../../src/ui/actions/menu/sky-menu';
import { VerbBar } from '../../../src/ui/actions/menu/verb-bar';
import { markupIn } from '../../../src/ui/page/page-fixture';

const root = new URL('../../../src/', import.meta.url);

const sources = readdirSync(root, { recursive: true })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|fixture|\/test\//.test(path))
  .filter((path) => /^(ui|features|app|state\/page|protocols\/[^/]+\/panels)\//.test(path))
  .map((path) => ({ path, text: readFileSync(new URL(path, root), 'utf8') }));

/** All actions of a player but those that move through a run, arrange its branches, or open another one. */
function actingActions() {
  const player = playerOf('---\nservers: 3\n---\n');
  const store = storeOver(player.getState, player.setState);
  const parts = [createLooking, createScenes, createBranching, createBreaking, createHistory].map((of) => of(store));
  const others = [...parts, ...createTransports([store], stillClock())].flatMap(Object.keys);
  return Object.entries(player.getState())
    .filter(([name, value]) => typeof value === 'function' && ![...others, 'know', 'open', 'show'].includes(name))
    .map(([name]) => name);
}

/** The files of the page that call such an action, take it out of the player, or use the hook that does so. A protocol's own begin with `panels`. */
export function actingFiles() {
  const name = `(${actingActions().join('|')})`;
  const ways = [
    `\\.${name}\\(`,
    `\\{[^{}]*\\b${name}\\b[^{}]*\\} = [^;]*getState\\(\\)`,
    `usePlayer\\([^;]*(state\\.|=> )${name}\\)`,
    '= useDeeds\\(',
  ].map((way) => new RegExp(way));
  return sources
    .filter(({ text }) => ways.some((way) => way.test(text)))
    .map(({ path }) => path.replace(/^protocols\/[^/]+\//, ''));
}

/** The keys, and every item that a menu has in its source. This also finds those of submenus and of rare states. */
export function writtenOffers() {
  const item = /\b(?:plain|item)\(\s*'(\w+)',(?!\s*null)|data-menu-item="([\w-]+)"/g;
  const items = sources
    .filter(({ path }) => path.startsWith('ui/actions/'))
    .flatMap(({ text }) => [...text.matchAll(item)].map(([, built, written]) => built ?? written));
  return [...items, ...Object.keys(keyActs).map((key) => `key-${key}`)];
}

/** The buttons below the cards, and those of every card and message, in Play and in the Workbench. */
export function shownOffers(player) {
  const page = createPage(player);
  const world = worldAtPlayhead(player.getState());
  const menu = { anchor: {}, perform: () => {}, close: () => {} };
  const controls = [
    ...buttonsOf(player.getState()).map(({ id }) => <ActButton key={id} id={id} isMain={false} />),
    ...world.processes.flatMap((process) => [
      <VerbBar key={`verbs ${process.id}`} {...{ process, world }} style={{}} isAbove={false} />,
      <ProcessMenu key={`menu ${process.id}`} {...{ process, world, ...menu }} variables={null} />,
    ]),
    ...inFlight(world).map((item) => <SkyMenu key={item.id} title="" message={{ item, isHeld: false }} {...menu} />),
  ];
  return [true, false].flatMap((isWorkbench) => {
    page.getState().setWorkbench(isWorkbench);
    return buttonsIn(markupIn(page, controls));
  });
}

/** A button is named by its own mark or that of its form. One without any is named by its markup, which no move takes. */
function buttonsIn(markup) {
  const tags = markup.match(/<form [^>]*data-testid[^>]*>.*?<\/form>|<button.*?<\/button>/g) ?? [];
  return tags.map((tag) => {
    const [, mark, id] = tag.match(/^[^>]*data-(menu-item|verb|testid)="([^"]+)"/) ?? [];
    return mark === 'verb' ? `verb-${id}` : (id ?? tag);
  });
}
