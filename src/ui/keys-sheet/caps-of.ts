const signs: Readonly<Record<string, string>> = {
  ...{ ' ': '␣', ArrowLeft: '←', ArrowRight: '→' },
  ...{ Shift: '⇧', Escape: 'Esc' },
};

/** The labels on the keys, as the help shows them: `Shift+ArrowLeft` is ⇧ and ←. */
export const capsOf = (key: string): readonly string[] => key.split('+').map((part) => signs[part] ?? part);
