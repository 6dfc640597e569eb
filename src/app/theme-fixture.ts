import { readFileSync } from 'node:fs';

const files = [
  readFileSync(new URL('./theme.css', import.meta.url), 'utf8'),
  readFileSync(new URL('../ui/layout/story.css', import.meta.url), 'utf8'),
];

/** The colours of the page by name, as `#rrggbb`. The dark theme changes some of them. */
export function coloursOf(theme: 'light' | 'dark'): ReadonlyMap<string, string> {
  const light = files.map((css) => /:root \{([^}]*)\}/.exec(css)?.[1] ?? '');
  const dark = files.map((css) => /:root\[data-theme="dark"\] \{([^}]*)\}/.exec(css)?.[1] ?? '');
  const rules = [...light, ...(theme === 'dark' ? dark : [])].join('');
  return new Map([...rules.matchAll(/--([a-z0-9-]+): (#[0-9a-f]{6});/g)].map(([, name = '', hex = '']) => [name, hex]));
}

/** The red, green and blue of a colour, as shares of linear light. */
export function linearOf(hex: string): readonly [number, number, number] {
  const share = (start: number): number => {
    const value = Number.parseInt(hex.slice(start, start + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  };
  return [share(1), share(3), share(5)];
}
