import { pageVariables } from './style-rules';

export type PictureTheme = 'light' | 'dark';

/** The colours that the style sheets of the story use, but do not define. */
const inks = {
  light: { '--ink': '#1a2130', '--ink-2': '#4a5260', '--focus': '#1d5aa6' },
  dark: { '--ink': '#e9ecf1', '--ink-2': '#b8bfca', '--focus': '#7cb4f5' },
} as const;

export const variablesOf = (theme: PictureTheme, styles: string): Readonly<Record<string, string>> => ({
  ...inks[theme],
  ...pageVariables(styles, theme),
});
