import { expect, it } from 'vitest';
import { playerOf } from '../player/player-fixture';
import { createPage } from './create-page';

const text = '---\ntitle: { en: A story, zh-CN: 一个故事 }\nservers: 3\n---\n';

it('keeps language and theme between visits, and gives the language to its run', () => {
  const stored = new Map();
  const memory = { read: (key) => stored.get(key) ?? null, write: (key, value) => stored.set(key, value) };
  const { first, setLanguage, setTheme } = createPage(playerOf(text), memory).getState();
  setLanguage('zh-CN');
  setTheme('dark');
  expect(first.getState().title).toBe('一个故事');
  const next = createPage(playerOf(text), memory).getState();
  expect([next.language, next.theme, next.first.getState().title]).toEqual(['zh-CN', 'dark', '一个故事']);
});

it.each(['', 'fr'])('uses the settings of the browser if the saved ones are not known: "%s"', (saved) => {
  const player = playerOf(text);
  player.getState().setManner({ language: 'zh-CN' });
  const { language, theme } = createPage(player, { read: () => saved, write: () => undefined }).getState();
  expect([language, theme, player.getState().title]).toEqual(['zh-CN', 'system', '一个故事']);
});
