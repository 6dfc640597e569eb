import { describe, expect, it } from 'vitest';
import { languageOf } from './language-of';

describe('the language of a text', () => {
  it.each([
    ['S2 能当选吗？', 'zh', undefined],
    ['Can S2 win? 能当选吗？', 'zh', undefined],
    ['誰がリーダーですか', 'ja', 'ja'],
    ['누가 리더입니까', 'ko', 'ko'],
    ['Can S2 win?', undefined, 'en'],
    ['Yes', undefined, 'en'],
    ['Leaders send heartbeats.', undefined, ''],
    ['Was will der Server in der IT?', undefined, ''],
    ['Wer führt?', '', ''],
    ['Кто лидер?', '', ''],
    ['Leader S2', undefined, undefined],
    ['5 µs', undefined, undefined],
    ['', undefined, undefined],
  ])('“%s” is marked %j on an English page, and %j on a Chinese one', (text, onEnglish, onChinese) => {
    expect([languageOf(text, 'en'), languageOf(text, 'zh-CN')]).toEqual([onEnglish, onChinese]);
  });

  it('is the one that its file states', () => {
    expect(languageOf('Was will der Server?', 'en', 'de')).toBe('de');
    expect(languageOf('Leaders send heartbeats.', 'zh-CN', 'en')).toBe('en');
  });

  it('is not the one that its file states if the script says otherwise', () => {
    expect(languageOf('谁当选？', 'en', 'en')).toBe('zh');
    expect(languageOf('Who wins?', 'zh-CN', 'zh')).toBe('en');
  });
});
