import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';

/** The text of each sheet of a PDF. */
export async function* sheetTexts(file: Uint8Array): AsyncGenerator<string> {
  const pdf = await getDocument({ data: new Uint8Array(file) }).promise;
  for (let sheet = 1; sheet <= pdf.numPages; sheet++) {
    const { items } = await (await pdf.getPage(sheet)).getTextContent();
    yield items.map(({ str }) => str).join('');
  }
}
