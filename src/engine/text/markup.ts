/** XML cannot contain these at all: controls, two non-characters, and the half of a pair that is left if a text is cut. */
const notInXml = /(?![\t\n\r])[\p{Cc}\p{Cs}\ufffe\uffff]/gu;

/** For a text or a quoted attribute of SVG or HTML. */
export const escaped = (text: string): string =>
  text
    .replace(notInXml, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
