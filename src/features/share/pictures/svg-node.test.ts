import { describe, expect, test } from 'vitest';
import { readMarkup, writeMarkup } from './svg-node';

describe('markup', () => {
  test('can be read as React and browsers write it', () => {
    const read = readMarkup(
      '<svg viewBox="0 0 1 2"><g a="x &quot;&gt; y"><path d="M0 0"></path></g><text>a &lt;&#x27;&nbsp;b</text></svg>',
    );
    expect(read).toEqual({
      name: 'svg',
      attributes: { viewBox: '0 0 1 2' },
      children: [
        {
          name: 'g',
          attributes: { a: 'x "> y' },
          children: [{ name: 'path', attributes: { d: 'M0 0' }, children: [] }],
        },
        { name: 'text', attributes: {}, children: ["a <'\u00a0b"] },
      ],
    });
  });

  test('stays the same when it is written and read again', () => {
    const drawing = '<svg a="&amp;&quot;">\n<g>\n<text>1 &lt; 2</text>\n<path d="M0 0"/>\n</g>\n</svg>';
    expect(writeMarkup(readMarkup(drawing.replaceAll('\n', '')))).toBe(drawing);
  });

  test('has no white space between the parts of a text, because it would be visible', () => {
    const text = '<text><tspan>a</tspan><tspan>b</tspan></text>';
    expect(writeMarkup(readMarkup(text))).toBe(text);
  });

  test.each(['<g><path></g>', 'text', '', '<g></g></g>'])(
    'is rejected if it is not one closed element: %s',
    (markup) => {
      expect(() => readMarkup(markup)).toThrow();
    },
  );
});
