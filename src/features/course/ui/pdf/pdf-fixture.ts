interface Sample {
  readonly pages: number;
  /** Each page has this word and its number as its title. */
  readonly title?: string;
  /** The number in the text of each page, if it is not that of the page. */
  readonly topics?: readonly number[];
  readonly isLocked?: boolean;
  readonly language?: string;
  /** The side of a picture of noise on each page, in pixels. */
  readonly noise?: number;
}

/** Red, green and blue of the bar at the foot of a page. */
export const colourOfPage = (page: number): readonly number[] => [(page * 40) % 256, 90, 200];

/** Slides in 16:9. The last one also says 共识, in an encoding that needs a character map. */
export function samplePdf({
  pages,
  title = 'Topic',
  topics = [],
  isLocked = false,
  language,
  noise = 1,
}: Sample): Buffer {
  const numbers = Array.from({ length: pages }, (_, i) => i + 1);
  const objectOf = (page: number): number => 2 + 3 * page;
  const picture = Buffer.from(Array.from({ length: noise * noise }, (_, i) => (i * i) % 251)).toString('latin1');
  const objects = [
    `<< /Type /Catalog /Pages 2 0 R ${language ? `/Lang (${language}) ` : ''}>>`,
    `<< /Type /Pages /Count ${pages} /Kids [${numbers.map((page) => `${objectOf(page)} 0 R`).join(' ')}] >>`,
    '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>',
    `<< /Type /Font /Subtype /Type0 /BaseFont /STSong-Light /Encoding /GBK-EUC-H /DescendantFonts [
      << /Type /Font /Subtype /CIDFontType0 /BaseFont /STSong-Light /FontDescriptor << /FontName /STSong-Light /Flags 6 >>
         /CIDSystemInfo << /Registry (Adobe) /Ordering (GB1) /Supplement 2 >> >>] >>`,
    ...numbers.flatMap((page) => [
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 960 540] /Contents ${objectOf(page) + 1} 0 R
          /Resources << /Font << /Latin 3 0 R /Han 4 0 R >> /XObject << /Noise ${objectOf(page) + 2} 0 R >> >> >>`,
      stream('', contentOf(topics[page - 1] ?? page, title, page === pages)),
      stream(`/Subtype /Image /Width ${noise} /Height ${noise} /ColorSpace /DeviceGray /BitsPerComponent 8`, picture),
    ]),
  ];
  const key = `<${'ab'.repeat(32)}>`;
  return fileOf(
    objects,
    isLocked ? `/ID [${key} ${key}] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O ${key} /U ${key} >>` : '',
  );
}

function contentOf(page: number, title: string, hasChinese: boolean): string {
  const colour = colourOfPage(page).map((part) => (part / 255).toFixed(4));
  return [
    `BT /Latin 48 Tf 60 440 Td (${title} ${page}) Tj /Latin 24 Tf 0 -80 Td (Point ${page} matters.) Tj ET`,
    hasChinese ? 'BT /Han 24 Tf 60 300 Td <b9b2cab6> Tj ET' : '',
    `${colour.join(' ')} rg 0 0 960 60 re f`,
    '300 0 0 300 600 100 cm /Noise Do',
  ].join('\n');
}

const stream = (entries: string, content: string): string =>
  `<< ${entries} /Length ${content.length} >>\nstream\n${content}\nendstream`;

function fileOf(objects: readonly string[], trailer: string): Buffer {
  let body = '%PDF-1.4\n';
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [i, object] of objects.entries()) {
    table += `${String(body.length).padStart(10, '0')} 00000 n \n`;
    body += `${i + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<< /Size ${objects.length + 1} /Root 1 0 R ${trailer} >>\nstartxref\n${body.length}\n%%EOF\n`;
  return Buffer.from(body + table + end, 'latin1');
}
