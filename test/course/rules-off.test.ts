import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { rulesOffText } from '../../src/engine/story/rules-off';

it.each(['en', 'zh-CN'])('a picture can name every rule that has a switch, in %s', (language) => {
  const texts = entries.flatMap(({ protocol, portrait }) =>
    protocol.rules
      .filter(({ isSwitch }) => isSwitch)
      .map(({ id }) => rulesOffText({ portrait, setup: { rulesOff: [id] } }, createTranslator(language))),
  );
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter((text) => !/“[^{}]+[.。]”$/.test(text))).toEqual([]);
});
