/** Some programs ignore a font in a file. Of the usual fonts, Arial is closest to the width for which the page places its texts. */
export const narrowSans =
  "'Source Sans 3', Arial, 'Liberation Sans', 'Noto Sans', 'Noto Sans SC', 'Microsoft YaHei', system-ui, 'DejaVu Sans', sans-serif";

export const fontFace = (font: string): string =>
  `@font-face { font-family: 'Source Sans 3'; src: url(${font}) format('woff2'); font-weight: 400 700; }`;
