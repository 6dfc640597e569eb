import { pageVariables } from './style-rules';

/** `white` is the light theme without its tinted grounds. */
export type PictureTheme = 'light' | 'dark' | 'white';

/** The colours that the style sheets of the story use, but do not define. */
const inks = {
  light: { '--ink': '#1a2130', '--ink-2': '#4a5260', '--focus': '#1d5aa6' },
  dark: { '--ink': '#e9ecf1', '--ink-2': '#b8bfca', '--focus': '#7cb4f5' },
} as const;

export const variablesOf = (theme: PictureTheme, styles: string): Readonly<Record<string, string>> =>
  theme === 'white'
    ? { ...variablesOf('light', styles), '--paper': '#ffffff', '--ground': '#ffffff' }
    : { ...inks[theme], ...pageVariables(styles, theme) };
